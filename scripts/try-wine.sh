#!/usr/bin/env bash
# Builds the Windows programs from a copy of this checkout, and runs the demo under Wine. Requires wine and root.
#   try-wine.sh [OPTIONS OF demo.sh]   for example: try-wine.sh --nodes 3 --requests 200
# The exit code is that of the demo.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
if [[ ${1:-} == --help ]] || ! command -v wine >/dev/null; then
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/try-wine.sh
  [[ ${1:-} == --help ]] && exit 0 || exit 2
fi

# Under Wine, a Windows pid can be mistaken for a Linux one. The namespace also ends every process with this script.
[[ $$ == 1 ]] || exec unshare --pid --kill-child --mount-proc scripts/try-wine.sh "$@"

work=$(mktemp -d)
trap 'wineserver -k || true; rm -rf "$work"' EXIT
export WINEPREFIX=$work/wine WINEDEBUG=-all DOTNET_EnableWriteXorExecute=0
. scripts/short-lived.env

# A copy, because a restore for another platform rewrites the lock files.
git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - | tar -x -C "$work"
for project in Node Lab; do
  echo "Building ActorDist.$project for Windows ..." >&2
  dotnet build "$work/src/ActorDist.$project" -c Release -r win-x64 --self-contained -v quiet -nologo -p:RunAnalyzers=false \
    -p:DisableTransitiveFrameworkReferenceDownloads=true -p:UseSharedCompilation=true -p:SharedCompilationId="actordist-${work##*.}" >&2
done

echo "Setting up Wine ..." >&2
WINEDLLOVERRIDES='mscoree=;mshtml=' wineboot -i >&2
wine winecfg -v win10 >&2
wine "$work/artifacts/bin/ActorDist.Lab/release_win-x64/lab.exe" demo "$@"
