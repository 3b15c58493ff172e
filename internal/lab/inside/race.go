//go:build race

package inside

// racing says that data races are looked for. The variables of servers are not read then, since that would be one.
const racing = true
