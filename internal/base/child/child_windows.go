package child

import (
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"unsafe"

	"golang.org/x/sys/windows"
)

// A group holds a file of its directory open. Windows does not remove an open file, which marks the directory as used.
type group struct{ inUse *os.File }

const inUseName = "in-use"

var joinJob = sync.OnceFunc(func() {
	var limits windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	limits.BasicLimitInformation.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE
	job, err := windows.CreateJobObject(nil, nil) // closed when this process ends
	if err == nil {
		_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation,
			uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))
	}
	if err == nil {
		_ = windows.AssignProcessToJobObject(job, windows.CurrentProcess())
	}
})

func newGroup(dir, prefix string) *group {
	joinJob()
	if dir == "" {
		return &group{}
	}
	marks, _ := filepath.Glob(filepath.Join(filepath.Dir(dir), prefix+"*", inUseName))
	for _, mark := range marks {
		if os.Remove(mark) == nil {
			_ = os.RemoveAll(filepath.Dir(mark))
		}
	}
	inUse, _ := os.Create(filepath.Join(dir, inUseName)) // without it, only a kill leaves the directory behind
	return &group{inUse}
}

func (*group) add(*exec.Cmd) {}

func (g *group) end() { _ = g.inUse.Close() }

var getProcessMemoryInfo = windows.NewLazySystemDLL("kernel32.dll").NewProc("K32GetProcessMemoryInfo")

// Resident returns the memory that a process holds, in bytes, or 0 if that is unknown.
func Resident(pid int) uint64 {
	process, err := windows.OpenProcess(windows.PROCESS_QUERY_LIMITED_INFORMATION, false, uint32(pid))
	if err != nil {
		return 0
	}
	defer func() { _ = windows.CloseHandle(process) }()
	var counters struct { // PROCESS_MEMORY_COUNTERS
		_             [2]uint32
		_, workingSet uintptr
		_             [6]uintptr
	}
	_, _, _ = getProcessMemoryInfo.Call(uintptr(process), uintptr(unsafe.Pointer(&counters)), unsafe.Sizeof(counters))
	return uint64(counters.workingSet)
}
