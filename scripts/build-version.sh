#!/usr/bin/env bash
# Builds the node from another commit and prints the path of its executable:
#   build-version.sh COMMIT FOLDER   a commit, a branch or a tag; the folder is made, and the caller removes it
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ $# -eq 2 && $1 != -* ]] || {
  sed -n '2,/^set /{s/^# \{0,1\}//p}' scripts/build-version.sh >&2
  exit 2
}

mkdir "$2"
git archive "$1" | tar -x -C "$2"
echo "building $1 ..." >&2
# Not from within this tree: its settings would reach into the other one.
(cd "$2" && dotnet build src/ActorDist.Node -c Release -v quiet -nologo -p:RunAnalyzers=false) >"$2.log" 2>&1 || {
  cat "$2.log" >&2
  exit 1
}
echo "$2/artifacts/bin/ActorDist.Node/release/actordist"
