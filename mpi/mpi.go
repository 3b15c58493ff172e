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
