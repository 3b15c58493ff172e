//go:build !race

package inside

const racing = false
