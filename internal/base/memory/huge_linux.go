package memory

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// Table returns n zero values on the heap, for random access. If there are many, they lie in huge pages. The type
// must have no pointers.
func Table[T any](n int) []T {
	size := n * int(unsafe.Sizeof(*new(T)))
	if size < hugePage {
		return make([]T, n)
	}
	room := make([]byte, size+hugePage)
	skip := -uintptr(unsafe.Pointer(&room[0])) % hugePage
	pages := room[skip:][:size]
	_ = unix.Madvise(pages, unix.MADV_HUGEPAGE) // without it, it is slower
	return unsafe.Slice((*T)(unsafe.Pointer(&pages[0])), n)
}
