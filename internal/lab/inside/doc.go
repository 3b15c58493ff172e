// Package inside runs a lab's Raft in simulated time. It is the part of mcheck lab that is compiled into the student's
// module, together with simnet, lab/labrpc, lab/task and lab/figure2, and so imports the standard library and these
// only.
package inside
