#!/usr/bin/env bash
# Builds the node from another commit, branch or tag, and prints the path of its executable:
#   build-version.sh COMMIT           builds it once, in ~/.cache/actordist/versions
#   build-version.sh COMMIT FOLDER    builds it in a new folder, which the caller removes
#   build-version.sh COMMIT --shop    builds today's tests/ActorDist.Coordination.Shop with that commit's libraries, and prints its path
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

if [[ $# == 1 || $2 == --shop ]]; then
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
build() { (cd "$folder" && dotnet build "$1" -c Release -v quiet -nologo -p:RunAnalyzers=false); }

shop=tests/ActorDist.Coordination.Shop
build_shop() {
  rm -rf "${folder:?}/$shop" "$folder"/.shop-*.done
  mkdir "$folder/$shop"
  cp "$shop"/*.cs* "$folder/$shop"
  build "$shop"
}

once sources unpack
if [[ ${2:-} == --shop ]]; then
  once "shop-$(cat "$shop"/*.cs* | cksum | cut -d ' ' -f 1)" build_shop
  echo "$folder/artifacts/bin/ActorDist.Coordination.Shop/release/ActorDist.Coordination.Shop"
else
  once node build src/ActorDist.Node
  echo "$folder/artifacts/bin/ActorDist.Node/release/actordist"
fi
