#!/usr/bin/env bash
# Runs a cluster of node processes and a simulated cloud on this machine, until `cluster.sh down`:
#   cluster.sh up N | status | kill NAME | stop NAME | start NAME | pause NAME | resume NAME | logs NAME | down
# For details, run cluster.sh --help or cluster.sh COMMAND --help.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
"$root/scripts/build-lab.sh"
# The nodes share this machine's cores, and each one optimizes the same code: a quarter of the CPU time of a first load. So optimize
# without profiles, and only after 10,000 calls (2710 in hexadecimal).
export DOTNET_TieredPGO="${DOTNET_TieredPGO:-0}" DOTNET_TC_CallCountThreshold="${DOTNET_TC_CallCountThreshold:-2710}"
export ACTORDIST_HOME="${ACTORDIST_HOME:-$root/.actordist}"
exec dotnet "$root/artifacts/bin/ActorDist.Lab/release/lab.dll" cluster "$@"
