// Command site writes the page of mcheck explore as a site that needs no server: files that any host can serve, or that a
// browser opens from a disk. The site opens on scenarios, which are computed from the models here.
//
//	go run ./internal/ui/site DIR [TOPIC ...]
//
// Without topics it writes the programs for the models of all of them. The topic tla is the program that opens a
// pasted TLA+ module.
package main

import (
	"bytes"
	"compress/gzip"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"go/format"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/mcheck/mcheck/internal/ui/explore"
	"github.com/mcheck/mcheck/internal/ui/page"
	"github.com/mcheck/mcheck/models"
)

var (
	//go:embed backend.js
	backend string
	//go:embed worker.js
	worker string
	//go:embed paste.js
	paste string
	//go:embed home.js
	home string
)

// tlaTopic names the program for pasted modules, as in paste.js, and tlaProgram is its source.
const (
	tlaTopic   = "tla"
	tlaProgram = `package main
import ("github.com/mcheck/mcheck/internal/ui/engine"; "github.com/mcheck/mcheck/tla")
func main() { engine.RunTLA(tla.Load) }
`
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: go run ./internal/ui/site DIR [TOPIC ...]")
		os.Exit(2)
	}
	if err := write(os.Args[1], os.Args[2:]); err != nil {
		fmt.Fprintln(os.Stderr, "site:", err)
		os.Exit(1)
	}
}

// write writes the page, and a program for the models of each topic, so that none is large.
func write(dir string, wanted []string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	goroot, err := output(exec.Command("go", "env", "GOROOT"))
	if err != nil {
		return err
	}
	runtime, err := os.ReadFile(filepath.Join(strings.TrimSpace(goroot), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return err
	}
	all := models.All()
	service := explore.NewService(all)
	prepared, err := prepare(service, wanted)
	if err != nil {
		return err
	}
	catalog, err := pack([]byte(page.Literal(service.Models())))
	if err != nil {
		return err
	}
	script := strings.NewReplacer("MODELS", page.Literal(encode(catalog)), "SCENARIOS", page.Literal(prepared),
		"WORKER", page.Literal(string(runtime)+worker)).Replace(backend)
	form := "const pasted = undefined;\n"
	if len(wanted) == 0 || slices.Contains(wanted, tlaTopic) {
		form = paste
	}
	script = "\"use strict\";\n" + form + home + script
	if err := os.WriteFile(filepath.Join(dir, "index.html"), page.HTML(script), 0o666); err != nil {
		return err
	}
	symbols := map[string][]string{tlaTopic: {}} // by topic
	for _, e := range all {
		symbols[e.Topic] = append(symbols[e.Topic], e.Symbol)
	}
	if len(wanted) == 0 {
		wanted = slices.Sorted(maps.Keys(symbols))
	}
	for _, topic := range wanted {
		if symbols[topic] == nil {
			return fmt.Errorf("unknown topic %q; expected one of %s",
				topic, strings.Join(slices.Sorted(maps.Keys(symbols)), ", "))
		}
		program, err := build(symbols[topic])
		if err != nil {
			return fmt.Errorf("building the models of %s: %w", topic, err)
		}
		text := fmt.Sprintf("engines[%q]=%q;\n", topic, encode(program))
		if err := os.WriteFile(filepath.Join(dir, topic+".js"), []byte(text), 0o666); err != nil {
			return err
		}
		contents := fmt.Sprintf("%d models", len(symbols[topic]))
		if topic == tlaTopic {
			contents = "for pasted modules"
		}
		fmt.Printf("%-14s %4.1f MB, %s\n", topic, float64(len(text))/1e6, contents)
	}
	return nil
}

// prepare computes the scenarios of the models that have one of the topics, or of all models if there are none.
func prepare(service *explore.Service, topics []string) ([]scenario, error) {
	topicOf := map[string]string{}
	for _, m := range service.Models() {
		topicOf[m.Name] = m.Topic
	}
	prepared := []scenario{}
	for _, s := range scenarios() {
		if len(topics) > 0 && !slices.Contains(topics, topicOf[s.Model]) {
			continue
		}
		if err := s.perform(context.Background(), service); err != nil {
			return nil, fmt.Errorf("scenario %s: %w", s.Name, err)
		}
		prepared = append(prepared, s)
	}
	return prepared, nil
}

// encode writes each 13 bits of data as two digits in base 91, which is denser than base64 and Ascii85. Up to 6 last
// bits take one digit. The digits begin at #, with ~ for the backslash, so that a string need not escape any.
func encode(data []byte) string {
	var text []byte
	bits, n := 0, 0
	for _, b := range data {
		if bits, n = bits|int(b)<<n, n+8; n >= 13 {
			text = append(text, '#'+byte(bits%(1<<13)%91), '#'+byte(bits%(1<<13)/91))
			bits, n = bits>>13, n-13
		}
	}
	if n > 0 {
		text = append(text, '#'+byte(bits%91))
	}
	if n > 6 {
		text = append(text, '#'+byte(bits/91))
	}
	return strings.ReplaceAll(string(text), `\`, "~")
}

// notInlined lists the packages that read, plan or explain a search. Little of its time is spent in them, so
// they are compiled without inlining, which makes the download smaller.
var notInlined = []string{
	"internal/show/...", "internal/check/...", "internal/exercise/...", "internal/ui/...", "internal/model/...",
	"internal/base/...", "internal/engine/audit", "internal/engine/checkpoint/...", "internal/engine/ltl",
	"internal/engine/overflow", "internal/question", "internal/tla/syntax", "internal/tla/resolve",
	"internal/tla/pluscal", "catalog", "models/raft/examlogs", "models/paxos/examrows", "internal/engine/counters",
	"internal/engine/gaps", "internal/engine/spool", "internal/job", "internal/prove/...",
}

// libraryNotInlined lists such packages of the standard library.
var libraryNotInlined = []string{
	"encoding/json", "regexp/...", "text/...", "go/...", "os", "time", "math/big", "fmt", "compress/...", "syscall/...",
	"reflect", "strconv", "strings", "unicode/...", "crypto/...", "encoding/base64", "encoding/hex", "io/...", "context",
	"net/...", "bufio", "path/...", "internal/poll", "internal/strconv",
}

// build compiles a program with the entries that have these symbols, and packs it.
func build(symbols []string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "mcheck-site-")
	if err != nil {
		return nil, err
	}
	defer func() { _ = os.RemoveAll(dir) }()
	source, err := program(symbols)
	if err != nil {
		return nil, err
	}
	overlay, err := placeInModule(dir, source)
	if err != nil {
		return nil, err
	}
	wasm := filepath.Join(dir, "main.wasm")
	args := []string{"build", "-trimpath", "-ldflags=-s -w", "-overlay", overlay, "-o", wasm}
	for _, packages := range notInlined {
		args = append(args, "-gcflags=github.com/mcheck/mcheck/"+packages+"=-l")
	}
	for _, packages := range libraryNotInlined {
		args = append(args, "-gcflags="+packages+"=-l")
	}
	cmd := exec.Command("go", append(args, "github.com/mcheck/mcheck/"+programDir)...)
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if _, err := output(cmd); err != nil {
		return nil, err
	}
	code, err := os.ReadFile(wasm)
	if err != nil {
		return nil, err
	}
	return pack(code)
}

// programDir is where the compiler sees the generated program. Outside the module it could not import the engine.
const programDir = "internal/ui/site/program"

// placeInModule writes the source into dir, and returns the file for go build -overlay that shows it in programDir.
func placeInModule(dir string, source []byte) (string, error) {
	root, err := output(exec.Command("go", "list", "-m", "-f", "{{.Dir}}", "github.com/mcheck/mcheck"))
	if err != nil {
		return "", err
	}
	file, overlay := filepath.Join(dir, "main.go"), filepath.Join(dir, "overlay.json")
	seen := filepath.Join(strings.TrimSpace(root), programDir, "main.go")
	replace, err := json.Marshal(map[string]any{"Replace": map[string]string{seen: file}})
	return overlay, errors.Join(err, os.WriteFile(file, source, 0o666), os.WriteFile(overlay, replace, 0o666))
}

// pack compresses data with gzip.
func pack(data []byte) ([]byte, error) {
	var packed bytes.Buffer
	w, _ := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	_, err := w.Write(data)
	err = errors.Join(err, w.Close())
	return packed.Bytes(), err
}

// program returns the source of the program for these entries, or for pasted modules if there are none.
func program(symbols []string) ([]byte, error) {
	if len(symbols) == 0 {
		return []byte(tlaProgram), nil
	}
	var imports, entries strings.Builder
	for _, s := range symbols {
		dot := strings.LastIndex(s, ".")
		fmt.Fprintf(&imports, "%q\n", s[:dot])
		fmt.Fprintf(&entries, "%s,", path.Base(s))
	}
	const source = `package main
import (
"github.com/mcheck/mcheck/internal/ui/engine"
%s)
func main() { engine.Run(%s) }
`
	return format.Source(fmt.Appendf(nil, source, imports.String(), entries.String()))
}

// output runs a command. An error has what the command says.
func output(cmd *exec.Cmd) (string, error) {
	var said bytes.Buffer
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w\n%s", cmd, err, said.String())
	}
	return string(out), nil
}
