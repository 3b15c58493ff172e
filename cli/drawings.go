package cli

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/pflag"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/lab"
	"github.com/mcheck/mcheck/internal/show/display"
	"github.com/mcheck/mcheck/internal/show/draw"
	"github.com/mcheck/mcheck/internal/show/figure"
	"github.com/mcheck/mcheck/internal/show/lesson"
	"github.com/mcheck/mcheck/internal/show/raster"
)

// drawings are the files that a command draws.
type drawings struct {
	dot, svg, png *option[string]
	picture       *option[string]
	out           io.Writer // for "-", which is refused if nil
}

// The values of --picture.
const (
	tracePicture     = "trace"
	spaceTimePicture = "space-time"
	statesPicture    = "states"
)

func newDrawings() drawings {
	picture := oneOf("picture", []string{tracePicture, spaceTimePicture, statesPicture})
	return drawings{dot: outputPath(), svg: outputPath(), png: outputPath(), picture: picture}
}

// addPicture adds the flag that chooses among the pictures of a counterexample.
func (d *drawings) addPicture(f *pflag.FlagSet) {
	f.Var(d.picture, "picture", "`KIND` of drawing: trace, space-time or states (default trace)")
}

func (d *drawings) add(f *pflag.FlagSet, what string) {
	f.Var(d.svg, "svg", what+" SVG")
	f.Var(d.png, "png", what+" PNG")
	f.Var(d.dot, "dot", what+" Graphviz DOT")
}

// drawing is one of these files.
type drawing struct {
	*option[string]
	flag string
}

// wanted lists those that were asked for.
func (d *drawings) wanted() (wanted []drawing) {
	for _, one := range []drawing{{d.svg, "svg"}, {d.png, "png"}, {d.dot, "dot"}} {
		if one.given {
			wanted = append(wanted, one)
		}
	}
	return wanted
}

func (d drawing) convert(ctx context.Context, w io.Writer, dot []byte, figures []figure.Figure) error {
	switch format := draw.Format(d.flag); {
	case d.flag == "dot" && len(figures) > 0:
		return figures[0].DOT(w)
	case d.flag == "dot":
		_, err := w.Write(dot)
		return err
	case len(figures) == 0:
		return draw.Render(ctx, w, dot, format)
	case format == draw.SVG:
		return figures[0].SVG(w)
	}
	return raster.PNG(w, figures[0])
}

// creatable returns an error if a drawing could not be written, so that this is
// known before the search rather than after it.
func (d *drawings) creatable() error {
	if d.picture.given && len(d.wanted()) == 0 {
		return usagef("--picture requires --svg, --png or --dot")
	}
	seen := map[string]string{}
	for _, one := range d.wanted() {
		if other, ok := seen[one.value]; ok {
			return usagef("--%s and --%s name the same file %q", other, one.flag, one.value)
		}
		seen[one.value] = one.flag
		if one.value == "-" {
			if d.out == nil {
				return invalidFlag(one.flag, "-", errors.New("expected a file, because the result goes to standard output"))
			}
			continue
		}
		if err := userfile.Writable(one.value); err != nil {
			return fmt.Errorf("--%s: %w", one.flag, err)
		}
	}
	return nil
}

// writeCounterexample draws a behaviour as --picture asks.
func (d *drawings) writeCounterexample(ctx context.Context, run display.Run, v *explorer.Behaviour) error {
	return d.writeOrdered(ctx, run, v, nil)
}

// writeOrdered is writeCounterexample for a behaviour whose order in figures is already chosen, unless shown is nil.
func (d *drawings) writeOrdered(
	ctx context.Context, run display.Run, v *explorer.Behaviour, shown *lesson.Ordered,
) error {
	var figures []figure.Figure
	layout := map[string]func(*explorer.Behaviour, figure.Options) []figure.Figure{
		spaceTimePicture: figure.SpaceTime, statesPicture: figure.Panels,
	}[d.picture.value]
	if run.Result.Solution != nil && !d.picture.given { // its steps are too many
		layout = figure.Panels
	}
	if layout != nil {
		if shown == nil {
			shown = new(lesson.Order(ctx, run, v))
		}
		options := shown.Options()
		for _, k := range shown.Was {
			options.Numbers = append(options.Numbers, fmt.Sprint(k))
			options.Note = "Independent steps are reordered. Each keeps the number that it has in the printed trace."
		}
		options.Note = strings.TrimSpace(options.Note + " " + display.QuestionOf(run).Note())
		figures = layout(shown.Behaviour, options)
	}
	var dot bytes.Buffer
	if err := display.TraceDOT(&dot, run, v); err != nil {
		return err
	}
	return d.write(ctx, dot.Bytes(), figures...)
}

// writeStory draws the story of a question, and the run that continues it.
func (d *drawings) writeStory(ctx context.Context, run display.Run) error {
	if len(d.wanted()) == 0 {
		return nil
	}
	options := figure.Options{Network: display.NetworkChanges(run)}
	options.Ending, options.Note = display.StoryCaptions(run)
	if findings := display.QuestionOf(run).Findings; findings != nil {
		options.Note = strings.TrimSpace(options.Note + " In the story: " + strings.Join(findings, "; ") + ".")
	}
	layout := figure.SpaceTime
	if d.picture.value == statesPicture {
		layout = figure.Panels
	}
	return d.write(ctx, nil, layout(display.StoryOf(run).Run, options)...)
}

// writeFailure draws the failing run of a lab as a space-time diagram, if it has steps to show.
func (d *drawings) writeFailure(ctx context.Context, f *lab.Failure, stderr io.Writer) error {
	story, faulty := lab.Story(f.Servers, f.Run, f.Verdict)
	if story == nil {
		d.skip(stderr)
		return nil
	}
	return d.write(ctx, nil, figure.Whole(story, figure.Options{Faulty: faulty}))
}

// writeFollowed draws the end of a validated log as a space-time diagram.
func (d *drawings) writeFollowed(ctx context.Context, f display.Followed) error {
	diagram, err := figure.Followed(f)
	if err != nil {
		return err
	}
	return d.write(ctx, nil, diagram)
}

// write writes each drawing. It shows the figure if there is one, and otherwise dot.
// A drawing that fails does not keep the others from being written. A result is drawn even if a limit or an
// interrupt has ended ctx.
func (d *drawings) write(ctx context.Context, dot []byte, figures ...figure.Figure) error {
	ctx = context.WithoutCancel(ctx)
	var errs []error
	for _, one := range d.wanted() {
		// In memory first: a drawing that fails leaves the old file alone.
		var buf bytes.Buffer
		err := one.convert(ctx, &buf, dot, figures)
		switch {
		case err != nil:
		case one.value == "-":
			_, err = buf.WriteTo(d.out)
		default:
			err = userfile.Write(one.value, buf.Bytes())
		}
		if err != nil {
			errs = append(errs, fmt.Errorf("--%s: %w", one.flag, err))
		}
	}
	return errors.Join(errs...)
}

// skip says that there is nothing to draw. An existing file stays, and could be taken for a drawing of this run.
func (d *drawings) skip(stderr io.Writer) {
	for _, one := range d.wanted() {
		older := ""
		if _, err := os.Stat(one.value); err == nil {
			older = "; the existing file is unchanged"
		}
		_, _ = fmt.Fprintf(stderr, "nothing to draw, so %s was not written%s\n", safe.Line(one.value), older)
	}
}
