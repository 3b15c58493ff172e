// Command mcheck-mpi is mcheck with support for Open MPI: the processes that mpirun starts share one search.
//
//	mpirun -n 4 mcheck-mpi raft --nodes 5
//
// Without mpirun it has all commands of mcheck.
package main

import (
	"github.com/mcheck/mcheck/cli"
	"github.com/mcheck/mcheck/examples"
	"github.com/mcheck/mcheck/history"
	"github.com/mcheck/mcheck/mcp"
	"github.com/mcheck/mcheck/models"
	_ "github.com/mcheck/mcheck/mpi"
	"github.com/mcheck/mcheck/tla"
)

var program = cli.Program{
	Models: models.All(),
	Commands: []cli.Command{
		cli.New(examples.Sources), cli.Sim, cli.Lab, cli.History(history.Specifications()...), mcp.Command,
	},
	Examples: `  mpirun -n 4 mcheck-mpi raft --nodes 5              check Raft with five servers on four ranks
  mpirun -n 4 mcheck-mpi Spec.tla --checkpoint DIR   check a TLA+ module, and save progress
  mpirun -n 4 mcheck-mpi resume DIR                  continue that check
`,
	TLA: tla.Load,
}

func main() { program.Main() }
