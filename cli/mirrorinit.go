package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/mcheck/mcheck/catalog"
	"github.com/mcheck/mcheck/internal/base/outcome"
	"github.com/mcheck/mcheck/internal/base/safe"
	"github.com/mcheck/mcheck/internal/base/userfile"
	"github.com/mcheck/mcheck/internal/mirror/starter"
)

// started is the JSON object of mirror --init.
type started struct {
	Verdict string   `json:"verdict"`
	Files   []string `json:"files"`
	Field   string   `json:"entry_field,omitempty"` // Go code, if the entry does not name the module yet
}

// start writes a module to start from into the current directory. If one of its files exists, it writes none.
func (o *mirroring) start(ctx context.Context, constants catalog.Constants) error {
	files, field, err := starter.Files(ctx, o.entry, constants)
	if err != nil {
		return o.app.failed(err)
	}
	r := started{Verdict: "created"}
	for _, f := range files {
		if _, err := os.Lstat(f.Name); err == nil {
			return usagef("%s already exists, so no file was written; run --init in another directory", f.Name)
		}
		r.Files = append(r.Files, f.Name)
	}
	for _, f := range files {
		if err := userfile.Create(f.Name, []byte(f.Text)); err != nil {
			return err
		}
	}
	text := "Created " + strings.Join(r.Files, ", ") + ".\n"
	if o.entry.Module() == nil {
		r.Field = field
		text += "\nAdd this to the model's catalog.Entry:\n\n  " + strings.ReplaceAll(field, "\n", "\n  ") +
			"\n\nEmbed the files in the program:\n\n  //go:embed *.go *.tla *.cfg\n  var sources embed.FS\n"
	}
	text += fmt.Sprintf("\nReplace each TODO in %s. If a value there depends on a constant, write the constant instead.\n"+
		"Then run:\n\n  %s\n", r.Files[0], o.app.line("mirror", o.entry))
	write := func(w io.Writer) error {
		_, err := io.WriteString(w, safe.Text(text))
		return err
	}
	return o.app.deliver(assembled{outcome.Outcome{Class: outcome.Success}, write, jsonOf(r)})
}
