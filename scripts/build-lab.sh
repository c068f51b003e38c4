#!/usr/bin/env bash
# Builds in Release, with progress on standard error. Prints nothing if no source has changed.
#   build-lab.sh                    all programs
#   build-lab.sh NAME               only the programs in build/NAME.slnf, such as Demo
#   build-lab.sh --check PROJECT    a project or the solution, with locked packages, as test.sh does
# Precompiling saves a few seconds at each start of a cluster, but doubles the first build. So it begins with the first tests or benchmarks.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

name=${1:-Programs}
target=build/$name.slnf
restore=("$target")
if [[ $name == --check ]]; then
  target=${2:?--check requires a project}
  restore=("$target" --locked-mode)
elif [[ ! -e $target ]]; then
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/build-lab.sh
  [[ $1 == --help ]] && exit 0 || exit 2
fi

is_built() {
  local stamp
  [[ $name != --check && -e artifacts/bin/ActorDist.Lab/release/lab.dll ]] || return 1
  for stamp in "artifacts/build-$name.stamp" artifacts/build-Solution.stamp; do
    [[ -e $stamp && -z $(find src hocon build Directory.* global.json ! -name '*.md' -newer "$stamp" -print -quit) ]] && return 0
  done
  return 1
}

is_built && exit 0
command -v dotnet >/dev/null || {
  echo "dotnet was not found. Install the .NET 10 SDK and add it to PATH." >&2
  exit 1
}
mkdir -p artifacts
# Two builds at once would write the same files.
exec 9>artifacts/build-lab.lock
if command -v flock >/dev/null && ! flock --nonblock 9; then
  echo "Waiting for another build of this checkout ..." >&2
  flock --timeout 600 9
  is_built && exit 0
fi

log=artifacts/build.log
: >"$log"
progress() { printf '%5d s  %s\n' "$SECONDS" "$*" >&2; }

# Reports each project once, and shows that a long step is still running.
follow() {
  local line began built='^ +([A-Za-z.]+) -> '
  while true; do
    began=$SECONDS
    if IFS= read -r -t 10 line; then
      if [[ $line =~ $built ]] && ! grep -qxF -- "$line" "$log"; then
        progress "built ${BASH_REMATCH[1]}"
      fi
      echo "$line" >>"$log"
    elif ((SECONDS - began >= 9)); then
      # The bash 3.2 of macOS returns the same status for a timeout as for the end of the input.
      progress "still $1"
    else
      return 0
    fi
  done
}

run() {
  local activity=$1
  shift
  "$@" 2>&1 9>&- | follow "$activity" || {
    grep -v -- ' -> ' "$log" >&2
    echo "The build failed. The full output is in $PWD/$log." >&2
    exit 1
  }
}

# The compiler server outlives the build by ten minutes, as with any `dotnet build`. A warm compiler is several times faster.
build() {
  dotnet build "$1" -c Release --no-restore -v minimal -nologo -tl:off -nodeReuse:false \
    -p:Precompile="$precompile" -p:UseSharedCompilation=true
}

# Libraries copy no packages, so they can be built while the packages are compiled to machine code.
build_libraries() {
  local status=0
  scripts/precompile.sh 2>&3 &
  build src/ActorDist.Autoscale 3>&- || status=$?
  wait
  return "$status"
}

. scripts/short-lived.env
echo "Building ActorDist. The first build takes a minute or two." >&2
# The stamps get the start time, so a file that changes during the build is built next time.
touch artifacts/build.started
precompile=false
[[ $name != --check && $name != Benchmarks && ! -e artifacts/precompiled/stamp ]] || precompile=true
needs_packages() { $precompile && ! scripts/precompile.sh --is-done; }
progress "restoring packages"
if needs_packages; then restore[0]=ActorDist.sln; fi
run restoring dotnet restore "${restore[@]}" -v quiet -nodeReuse:false
progress "compiling"
if needs_packages; then run compiling build_libraries 3>&2; fi
run compiling build "$target"
[[ $target != ActorDist.sln ]] || name=Solution
[[ $name == --check ]] || touch -r artifacts/build.started "artifacts/build-$name.stamp"
