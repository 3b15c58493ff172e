package world

import (
	"fmt"
	"io"
	"log"
	"strings"
)

//revive:disable:exported,var-naming The replacements have the names and the contracts of what they replace.

// A LogLogger is a log.Logger whose Fatal ends only the calling process.
type LogLogger struct{ *log.Logger }

// A logFile is written without faults or events: a log says nothing about the task of its worker.
type logFile struct{ *OsFile }

func (f logFile) Write(b []byte) (int, error) {
	current().await()
	if f.OsFile != nil && f.file != nil {
		f.file.data = append(f.file.data, b...)
	}
	return len(b), nil
}

func LogNew(w io.Writer, prefix string, flags int) *LogLogger {
	l := &LogLogger{log.New(w, prefix, flags)}
	l.SetOutput(w)
	return l
}

func (l *LogLogger) SetOutput(w io.Writer) {
	if f, ok := w.(*OsFile); ok {
		w = logFile{f}
	}
	l.Logger.SetOutput(w)
}

func (*LogLogger) Fatal(v ...any)                 { LogFatal(v...) }
func (*LogLogger) Fatalf(format string, v ...any) { LogFatalf(format, v...) }
func (*LogLogger) Fatalln(v ...any)               { LogFatalln(v...) }

func LogFatal(v ...any) {
	quit("calls log.Fatal: "+strings.Join(strings.Fields(fmt.Sprint(v...)), " "), true)
}

func LogFatalf(format string, v ...any) { LogFatal(fmt.Sprintf(format, v...)) }
func LogFatalln(v ...any)               { LogFatal(fmt.Sprintln(v...)) }
func LogDefault() *LogLogger            { return current().logger }
func LogPrint(v ...any)                 { LogDefault().Print(v...) }
func LogPrintf(format string, v ...any) { LogDefault().Printf(format, v...) }
func LogPrintln(v ...any)               { LogDefault().Println(v...) }
func LogOutput(n int, s string) error   { return LogDefault().Output(n+1, s) }
func LogSetOutput(w io.Writer)          { LogDefault().SetOutput(w) }
func LogSetFlags(flags int)             { LogDefault().SetFlags(flags) }
func LogSetPrefix(prefix string)        { LogDefault().SetPrefix(prefix) }
func LogFlags() int                     { return LogDefault().Flags() }
func LogPrefix() string                 { return LogDefault().Prefix() }
func LogWriter() io.Writer              { return LogDefault().Writer() }

// SlogSetDefault does nothing: processes would share the logger, and one could crash while it holds its lock.
func SlogSetDefault(any) {}

func FmtPrint(v ...any) (int, error)                 { return fmt.Fprint(io.Discard, v...) }
func FmtPrintf(format string, v ...any) (int, error) { return fmt.Fprintf(io.Discard, format, v...) }
func FmtPrintln(v ...any) (int, error)               { return fmt.Fprintln(io.Discard, v...) }
