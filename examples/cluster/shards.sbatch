#!/bin/sh
# Runs one shard of an mcheck command in each task of a Slurm array. Submit it from a directory that all nodes share:
#
#   job=$(sbatch --parsable shards.sbatch mcheck simulate raft --nodes 5 --seeds 1000)
#   sbatch --dependency=afterany:$job --wrap 'mcheck merge mcheck-shards'
#
# Options of sbatch override those below; for example, --array=1-100 makes 100 shards.

#SBATCH --job-name=mcheck
#SBATCH --array=1-16
#SBATCH --cpus-per-task=1
#SBATCH --mem=2G
#SBATCH --time=1:00:00
#SBATCH --requeue
#SBATCH --open-mode=append
#SBATCH --output=mcheck-%A_%a.log

# Slurm kills a task that exceeds its memory, so mcheck must stop earlier. SLURM_MEM_PER_NODE is in MiB.
cpus=${SLURM_CPUS_PER_TASK:-1}
memory=${SLURM_MEM_PER_NODE:-$((${SLURM_MEM_PER_CPU:-2048} * cpus))}
if [ "$memory" -gt 0 ]; then # sbatch --mem=0 asks for all memory of the node
	set -- "$@" --mem "$((memory * 3 / 4))MiB"
fi
exec "$@" --shard auto --workers "$cpus"
