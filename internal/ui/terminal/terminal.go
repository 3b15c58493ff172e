// Package terminal lets its user choose the steps of a model on a text terminal.
package terminal

import (
	"context"
	"fmt"
	"time"

	"github.com/gdamore/tcell/v3"
	"github.com/gdamore/tcell/v3/color"

	"github.com/mcheck/mcheck/internal/ui/explore"
)

// Run shows what the request asks for, and goes on from there as the user wants, until they quit or the context ends. It returns
// a request for the state that they have come to. command writes the command line that leads to a state.
func Run(ctx context.Context, service *explore.Service, begin explore.Request, command func(explore.Request) string) (explore.Request, error) {
	find := begin.Find
	begin.Find = "" // is looked for on the screen, where the search can be stopped
	s, err := newScreen(ctx, service, begin, command)
	if err != nil {
		return begin, err
	}
	out, err := tcell.NewScreen()
	if err != nil {
		return begin, err
	}
	if err := out.Init(); err != nil {
		return begin, fmt.Errorf("cannot initialize the terminal: %w", err)
	}
	defer out.Fini()
	if find != "" {
		s.find(ctx, find)
	}
	s.serve(ctx, out)
	return s.request(s.view.Path), nil
}

// serve shows the screen on a terminal, and what its keys do.
func (s *screen) serve(ctx context.Context, out tcell.Screen) {
	for !s.over {
		show(out, s.draw(out.Size()))
		var (
			found  <-chan answer
			second <-chan time.Time
		)
		if s.search != nil {
			found, second = s.search.found, time.After(time.Second) // which shows that it goes on
		}
		select {
		case <-ctx.Done():
			return
		case <-second:
		case a := <-found:
			s.finish(a)
		case e := <-out.EventQ():
			if k, ok := e.(*tcell.EventKey); ok {
				s.press(ctx, name(k))
			}
		}
	}
}

// name returns what was typed, or the name of a key that types nothing.
func name(k *tcell.EventKey) string {
	if k.Key() == tcell.KeyRune {
		return k.Str()
	}
	return tcell.KeyNames[k.Key()]
}

// styles has a second sign beside each colour, as not every terminal has them, and not every user sees them.
var styles = map[style]tcell.Style{
	plain:   tcell.StyleDefault,
	minor:   tcell.StyleDefault.Dim(true),
	heading: tcell.StyleDefault.Bold(true).Underline(true),
	strong:  tcell.StyleDefault.Bold(true),
	chosen:  tcell.StyleDefault.Reverse(true),
	changed: tcell.StyleDefault.Bold(true).Foreground(color.Olive),
	good:    tcell.StyleDefault.Foreground(color.Green),
	wrong:   tcell.StyleDefault.Bold(true).Foreground(color.Maroon),
	alarm:   tcell.StyleDefault.Bold(true).Reverse(true).Foreground(color.Maroon),
}

func show(out tcell.Screen, lines []line) {
	out.Clear()
	for y, l := range lines {
		x := 0
		for _, s := range l {
			out.PutStrStyled(x, y, s.text, styles[s.style])
			x += width(s.text)
		}
	}
	out.Show()
}
