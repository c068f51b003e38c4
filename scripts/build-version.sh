#!/usr/bin/env bash
# Builds the node from another commit, branch or tag, and prints the path of its executable:
#   build-version.sh COMMIT           builds it once, in ~/.cache/actordist/versions
#   build-version.sh COMMIT FOLDER    builds it in a new folder, which the caller removes
#   build-version.sh COMMIT --tests   also builds the system and lab tests in the cache, and prints the root of that checkout
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ $# -ge 1 && $# -le 2 && $1 != -* ]] || {
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/build-version.sh >&2
  exit 2
}
commit=$(git rev-parse --quiet --verify "$1^{commit}") || {
  echo "This clone lacks the commit $1. If it is shallow, run: git fetch --unshallow" >&2
  exit 2
}

if [[ ${2:---tests} == --tests ]]; then
  # Outside this checkout, whose build settings would otherwise apply to the other one.
  folder=${XDG_CACHE_HOME:-$HOME/.cache}/actordist/versions/$commit
  mkdir -p "$folder"
  exec 9>"$folder.lock"
  if command -v flock >/dev/null; then flock --timeout 1800 9; fi
else
  folder=$2
  mkdir "$folder"
fi

# once STEP COMMAND...: only a step that succeeded is skipped the next time.
once() {
  [[ ! -e $folder/.$1.done ]] || return 0
  echo "${commit:0:8}: preparing the $1 ..." >&2
  "${@:2}" >"$folder.log" 2>&1 9>&- || {
    cat "$folder.log" >&2
    exit 1
  }
  touch "$folder/.$1.done"
}
unpack() { git archive "$commit" | tar -x -C "$folder"; }
build_node() { (cd "$folder" && dotnet build src/ActorDist.Node -c Release -v quiet -nologo -p:RunAnalyzers=false); }

once sources unpack
if [[ ${2:-} == --tests ]]; then
  once system-tests "$folder/scripts/build-lab.sh" --check tests/ActorDist.SystemTests
  once lab-tests "$folder/scripts/build-lab.sh" --check tests/ActorDist.Lab.Tests
  touch "$folder/.node.done"
  echo "$folder"
else
  once node build_node
  echo "$folder/artifacts/bin/ActorDist.Node/release/actordist"
fi
