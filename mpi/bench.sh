#!/usr/bin/env bash
# Compares searches over MPI with the local engine. Run it on an idle machine with at least two cores.
#
# Usage: mpi/bench.sh ['MODEL FLAGS'...]    (default: 'twopc --rms 9' 'raft --crashes 1')
#
# Set MCHECK_MPI to a built mcheck-mpi; otherwise the script builds one. Open MPI's variables apply, such as
# OMPI_MCA_btl=self,tcp to use TCP instead of shared memory.
#
# Columns: wall and CPU are those of the whole command, including the start of MPI; "x local" is the ratio of wall
# times; "states MiB" (fingerprints, parents and the largest frontier) and "RSS MiB" are those of the largest rank; CPU
# and bytes sent between ranks are per generated state. With more ranks than cores, only memory and bytes are meaningful.
set -euo pipefail
export LC_ALL=C OMPI_ALLOW_RUN_AS_ROOT=1 OMPI_ALLOW_RUN_AS_ROOT_CONFIRM=1

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
program=${MCHECK_MPI:-$scratch/mcheck-mpi}
[ -n "${MCHECK_MPI:-}" ] || go -C "$(dirname "$0")" build -o "$program" ./cmd/mcheck-mpi
[ $# -gt 0 ] || set -- 'twopc --rms 9' 'raft --crashes 1'

# values KEY prints the numbers that the last result has under a key, at any depth.
values() { grep -o "\"$1\": *[0-9]*" "$scratch/result" | grep -o '[0-9]*$' || true; }
largest() { values "$1" | sort -n | tail -n 1; }

# measure LABEL COMMAND... prints one row. The first row of a table is the reference for the others.
measure() {
	local TIMEFORMAT='%R %U %S' wall user system counts
	{ time "${@:2}" --json --quiet >"$scratch/result" 2>&3; } 3>&2 2>"$scratch/time"
	read -r wall user system <"$scratch/time"
	counts="$(largest distinct) distinct, $(largest generated) generated"
	: "${local_wall:=$wall}" "${local_counts:=$counts}"
	[ "$counts" = "$local_counts" ] || { echo "$1: $counts; expected $local_counts" >&2; exit 1; }
	values sent_bytes | awk -v label="$1" -v wall="$wall" -v base="$local_wall" -v user="$user" -v sys="$system" \
		-v generated="$(largest generated)" -v states="$(largest state_bytes)" -v rss="$(largest peak_rss_bytes)" '
		{ sent += $1 }
		END {
			printf "%-20s %8.2f %8.2f %10s %8.0f %12.0f %11.1f\n", label, wall, wall / base,
				states == "" ? "-" : sprintf("%.1f", states / 2^20), rss / 2^20, (user + sys) * 1e9 / generated, sent / generated
		}'
}

for check in "$@"; do
	read -ra args <<<"$check"
	local_wall='' local_counts=''
	echo "$check"
	printf '%-20s %8s %8s %10s %8s %12s %11s\n' '' 'wall s' 'x local' 'states MiB' 'RSS MiB' 'CPU ns/state' 'bytes/state'
	measure 'local, 2 workers' "$program" "${args[@]}" --workers 2
	for ranks in 2 1 4; do
		measure "$ranks x 1 worker" mpirun --oversubscribe --bind-to none -n $ranks "$program" "${args[@]}" --workers 1
	done
	printf '%s\n\n' "$local_counts"
done
