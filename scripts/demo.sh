#!/usr/bin/env bash
# Starts a cluster, sends it scaling requests, kills a node with SIGKILL and checks that no request was lost or repeated:
#   demo.sh [--nodes 5] [--requests 1000] [--kill NAME] [--seed N] [--mutant apply-twice] [--keep] [--json]
# Piped output ends with one JSON object. Exit code 0: held, 1: violated, 2: bad options, 3: unknown.
#   demo.sh --stage [--port 8060] [--export FILE]
# serves the guided tour until Ctrl+C, or records it as one HTML file.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/scripts/short-lived.env"

[[ ${1:-} != --stage ]] || exec "$root/scripts/lab.sh" stage "${@:2}"
[[ " ${*:-}" != *" --mutant"* ]] || exec "$root/scripts/lab.sh" demo "$@"
"$root/scripts/build-lab.sh" Demo
. "$root/scripts/demo.env"
exec dotnet "$root/artifacts/bin/ActorDist.Lab/release/lab.dll" demo "$@"
