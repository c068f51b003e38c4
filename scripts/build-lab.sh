#!/usr/bin/env bash
# Builds in Release, with progress on standard error. Prints nothing if no source has changed.
#   build-lab.sh                    the node, the lab, pbm, the mutants and the simulator
#   build-lab.sh --demo             only the node and the lab
#   build-lab.sh --check PROJECT    a project or the solution, with locked packages, as test.sh does
set -euo pipefail
# Arrays that may be empty are expanded as ${a[@]+"${a[@]}"}, because bash 3.2 treats them as unset.
cd "$(dirname "${BASH_SOURCE[0]}")/.."

programs=(Node/release/actordist Lab/release/lab.dll)
restore=(build/Programs.slnf)
case ${1:-} in
  '')
    target=build/Programs.slnf stamps=(lab demo)
    programs+=(Mutants/release/actordist-mutant Pbm/release/pbm)
    ;;
  --demo) target=build/Demo.slnf stamps=(demo) ;;
  --check)
    target=${2:?--check requires a project} stamps=() restore=("$target" --locked-mode)
    [[ $target != ActorDist.sln ]] || stamps=(lab demo)
    ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/build-lab.sh
    [[ $1 == --help ]] && exit 0 || exit 2
    ;;
esac

is_built() {
  [[ ${1:-} != --check ]] || return 1
  local stamp=artifacts/build-${stamps[0]}.stamp program
  for program in "${programs[@]}"; do
    [[ -e artifacts/bin/ActorDist.$program ]] || return 1
  done
  [[ -e $stamp && -z $(find src hocon build Directory.* global.json ! -name '*.md' -newer "$stamp" -print -quit) ]]
}

is_built "$@" && exit 0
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
  is_built "$@" && exit 0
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
  dotnet build "$1" -c Release --no-restore -v minimal -nologo -tl:off -nodeReuse:false -p:Precompile=true -p:UseSharedCompilation=true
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
progress "restoring packages"
[[ ${1:-} != --check ]] || scripts/precompile.sh --is-done || restore=(ActorDist.sln --locked-mode)
run restoring dotnet restore "${restore[@]}" -v quiet -nodeReuse:false
progress "compiling"
scripts/precompile.sh --is-done || run compiling build_libraries 3>&2
run compiling build "$target"
for stamp in ${stamps[@]+"${stamps[@]}"}; do
  touch -r artifacts/build.started "artifacts/build-$stamp.stamp"
done
