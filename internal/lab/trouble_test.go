package lab

import (
	"strings"
	"testing"

	"github.com/mcheck/mcheck/internal/lab/task"
)

// A loop that never blocks is found among the goroutines that the runtime prints.
func TestBusyLoopHasAPlace(t *testing.T) {
	p := &Program{module: "/home/me/my labs/6.5840"}
	got := p.trouble(`SIGQUIT: quit

goroutine 1 gp=0x1 m=nil [chan receive]:
testing.(*T).Run(0x2)
	testing/testing.go:10 +0x1

goroutine 14 gp=0x2 m=nil [runnable, synctest bubble 1 labels:{"node": "s0"}]:
time.Time.Sub({0x1, 0x2, 0x3}, {0x1, 0x2, 0x3})
	time/time.go:1198 +0x186 fp=0x1 sp=0x2 pc=0x3
6.5840/raft1.(*Raft).ticker(0x4)
	/home/me/my labs/6.5840/raft1/raft.go:436 +0x11d fp=0x1 sp=0x2 pc=0x3

goroutine 15 gp=0x3 m=nil [chan receive (durable), synctest bubble 1]:
6.5840/raft1.(*Raft).apply(0x4)
	/home/me/my labs/6.5840/raft1/raft.go:500 +0x1
`, true)
	if len(got.Where) != 1 || got.Where[0].Place != "raft1/raft.go:436" {
		t.Errorf("%+v", got)
	}
}

// A history whose check takes too long is no loop of the student's.
func TestLongCheck(t *testing.T) {
	p := &Program{module: "/home/me/my labs/6.5840"}
	for function, want := range map[string]bool{"github.com/anishathalye/porcupine.checkSingle(0x1)": true, "6.5840/kvraft1.(*Clerk).Get(0x1)": false} {
		got := p.trouble("SIGQUIT: quit\n\ngoroutine 14 gp=0x2 m=nil [runnable, synctest bubble 1]:\n"+function+"\n\tx/x.go:1 +0x1\n", true)
		if got.Checks != want {
			t.Errorf("%s: %v", function, got.Checks)
		}
	}
}

// The signal that ends a silent process may find it in our code.
func TestStuckInOurCode(t *testing.T) {
	dump := "SIGQUIT: quit\n\ngoroutine 7 gp=0x1 [running, synctest bubble 1]:\nlabrpc.send()\n" +
		"\t/m/labrpc/end.go:3 +0x1\n\ngoroutine 8 gp=0x2 [runnable, synctest bubble 1]:\nraft.loop()\n" +
		"\t/m/raft/raft.go:9 +0x1\n"
	if got := (&Program{module: "/m"}).trouble(dump, true).Where; len(got) != 1 || got[0].Place != "raft/raft.go:9" {
		t.Errorf("the loop is at %v", got)
	}
}

func TestStuckWithoutALoop(t *testing.T) {
	if got := (&Program{module: "/m"}).trouble("SIGQUIT: quit\n", true); !strings.Contains(got.Text, "possible causes") {
		t.Errorf("no goroutine runs, but the cause is %q", got.Text)
	}
}

// The last line before an exit is quoted unless it names a file of ours.
func TestExitNamesNoFileOfOurs(t *testing.T) {
	for line, quoted := range map[string]bool{
		"raft.go:12: bad term": true,
		"../" + directory + "/simnet/goroutine.go:40 simnet.(*Node).Go.func1 { f() }": false,
		"\t/m/labrpc/server.go:80 +0x1d":                                              false,
		"mcheck_test.go:7 raft.TestMain ???":                                          false,
	} {
		for _, exit := range []string{"", task.ExitMark + "os.Exit was called\n"} {
			got := (&Program{module: "/m"}).trouble("POTENTIAL DEADLOCK:\n"+line+"\n\n"+exit, false).Text
			if strings.Contains(got, ".go:") != quoted {
				t.Errorf("after %q the finding is %q", line, got)
			}
		}
	}
}
