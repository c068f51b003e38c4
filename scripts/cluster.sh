#!/usr/bin/env bash
# Runs a cluster of node processes and a simulated cloud on this machine, until `cluster.sh down`:
#   cluster.sh up N [--fresh] [--app PROJECT] | status | traffic | restart | down
#   cluster.sh kill NAME... | stop NAME | start NAME... | pause NAME | resume NAME | logs NAME
# For details, run cluster.sh --help or cluster.sh COMMAND --help.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
lab=$root/artifacts/bin/ActorDist.Lab/release/lab.dll
# Only a new process needs new code. The other commands must also work while the source does not compile.
starts=' (up|start|restart) '
if [[ ! -e $lab || " ${*:-} " =~ $starts ]]; then
  # An application's cluster needs no ActorDist node.
  programs=Application
  [[ ! -e $root/artifacts/bin/ActorDist.Node/release/actordist.dll && (" ${*:-} " != *" up "* || " ${*:-}" == *" --app"*) ]] || programs=Cluster
  "$root/scripts/build-lab.sh" $programs
fi
. "$root/scripts/local-cluster.env"
export ACTORDIST_HOME="${ACTORDIST_HOME:-$root/.actordist}"
ACTORDIST_SCRIPTS=$(dirname "$0") exec dotnet "$lab" cluster "$@"
