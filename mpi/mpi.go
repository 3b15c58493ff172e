// Package mpi lets a model checker distribute one search over the processes of an Open MPI job. Import it in a program
// that calls cli.Main or cli.Program.Main:
//
//	import _ "github.com/mcheck/mcheck/mpi"
//
// and start the program with mpirun:
//
//	mpirun -n 4 ./mymodel --checkpoint saved
//
// Started without mpirun, the program behaves as it does without the import. Building it requires cgo, pkg-config and
// Open MPI's development files.
package mpi

import (
	"os"
	"slices"

	"github.com/mcheck/mcheck/internal/cluster/ranks"
)

// launcherVariables are set by mpirun, and by srun with PMIx or PMI-2.
var launcherVariables = []string{"OMPI_COMM_WORLD_SIZE", "PMIX_RANK", "PMI_RANK"}

func init() {
	ranks.Connect = func() (ranks.Conn, error) {
		if !slices.ContainsFunc(launcherVariables, func(name string) bool { return os.Getenv(name) != "" }) {
			return nil, nil
		}
		return connect()
	}
}
