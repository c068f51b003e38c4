#!/usr/bin/env bash
# Follows the README in an awkward setting: not as root, with the SDK only on PATH, with http_proxy set to a dead port, and from a source
# archive of the last commit in a path with spaces.
#   try-awkward-machine.sh [demo] [try-it] [tests]   demo.sh, the commands under "Watch a failover", and test.sh (default: all three)
# It requires Linux and root, to hide the SDK's usual folder and the network in private namespaces. A failed run keeps its folder.
# Exit code 0: passed. 1: failed. 2: bad options, or not root.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

[[ $# -gt 0 ]] || set -- demo try-it tests
for step; do
  [[ $step == demo || $step == try-it || $step == tests ]] || {
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/dev/try-awkward-machine.sh
    [[ $step == --help ]] && exit 0 || exit 2
  }
done
unshare --mount --net --pid --fork true || {
  echo "This check creates namespaces. Run it as root." >&2
  exit 2
}

work=$(mktemp -d)
home="$work/home folder"
sources="$home/My Projects/actor dist"
sdk=$(dirname "$(readlink -f "$(command -v dotnet)")")

# Runs as process 1 of the namespaces, so nothing outlives a step.
enter() {
  local sdk=$1 home=$2
  ip link set lo up
  mount --no-mtab --bind -o ro "$sdk" "$home/sdk"
  mount --no-mtab -t tmpfs none "$sdk"
  setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups \
    env -i HOME="$home" PATH="$home/sdk:/usr/bin:/bin" http_proxy=http://127.0.0.1:9 DOTNET_NOLOGO=1 DOTNET_CLI_TELEMETRY_OPTOUT=1 \
    timeout --foreground 1h "${@:3}" || exit
}
as_reader() {
  (cd "$sources" && unshare --mount --net --pid --kill-child --mount-proc bash -ec "$(declare -f enter); enter \"\$@\"" - "$sdk" "$home" "$@")
}

try_it() {
  local commands
  commands=$(sed -n '/^## Watch a failover/,/^## /s/^\$ //p' "$sources/README.md")
  as_reader env PBM_FORMAT=table bash -exc "$commands" | tee "$work/try-it.log"
  grep -q 'repeat' "$work/try-it.log" || {
    echo "The README's retry was not recognized as a repeat." >&2
    exit 1
  }
}

trap 'echo "The check failed. Its files are in $work." >&2; exit 1' EXIT
mkdir -p "$sources" "$home/sdk" "$home/.nuget/NuGet"
git archive HEAD | tar -x -C "$sources"

# A dead proxy serves no packages, so they are put into the reader's cache beforehand.
echo "== packages"
for project in ActorDist.sln build/Precompile.csproj; do
  NUGET_PACKAGES=$home/.nuget/packages dotnet restore "$sources/$project" -v quiet -nodeReuse:false
done
rm -rf "$sources/artifacts"
echo '<configuration><packageSources><add key="cache" value="../packages" /></packageSources></configuration>' >"$home/.nuget/NuGet/NuGet.Config"
chown -R nobody: "$work"

for step; do
  echo "== $step (${SECONDS}s)"
  case $step in
    demo) as_reader ./scripts/demo.sh ;;
    try-it) try_it ;;
    tests) as_reader ./scripts/test.sh ;;
  esac
done
trap - EXIT
rm -rf "$work"
echo "Passed on the awkward machine: $*"
