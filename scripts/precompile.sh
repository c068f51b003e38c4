#!/usr/bin/env bash
# Compiles the assemblies of the programs' packages to machine code, each once, so that nodes start faster; build/Precompiled.targets says how
# builds use them. Wants the projects restored. Where the compiler's package cannot be had, it says so, and everything runs as it is.
#   precompile.sh --is-done   only tells, by its exit code, whether there is nothing to do
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
stamp=$root/artifacts/precompiled/stamp

if [[ -e $stamp && -z $(find "$root/build" "$root/global.json" "$root"/src/{,tools/}*/packages.lock.json -newer "$stamp" -print -quit) ]]; then
  exit 0
fi
[[ ${1:-} != --is-done ]] || exit 1

mkdir -p "${stamp%/*}"
if ! { dotnet restore "$root/build/Precompile.csproj" -v quiet &&
  dotnet msbuild "$root/build/Precompile.csproj" -t:Precompile -v:quiet -nologo; } >"$stamp.log" 2>&1; then
  echo "packages are not compiled to machine code, nodes start slower: see $stamp.log" >&2
fi
touch "$stamp"
