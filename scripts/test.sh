#!/usr/bin/env bash
# Builds in Release and runs tests.
#   test.sh                             the default tier; needs only the .NET SDK
#   test.sh --full                      the full tier: every test that the default tier leaves out
#   test.sh --gate                      the part of the full tier that gates a commit: the tests in tests/gate.txt
#   test.sh --full --shard 2/4          the second quarter of the full tier, by the times that test-shards.sh has recorded
#   test.sh --full --install            first installs the tools that the full tier uses (apt-get as root, and npm)
#   test.sh --fast                      the default tier without processes and actor systems
#   test.sh Cluster                     both tiers of one project: Architecture, Autoscale, Cluster, Coordination, Core,
#                                       Examples, Lab, Node, Pbm, System, Testbed or Verification
#   test.sh Cluster Core --filter Lock  the tests of both tiers with "Lock" in their namespace, class or method name
# The last line is "N passed, N failed, N skipped". Logs and timings are kept in artifacts/test-results/.
# Exit code 0: at least one test passed and none failed. 1: otherwise. 2: bad options.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

usage() { sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/test.sh; }
refuse() {
  printf '%s\n\n' "$1" >&2
  usage >&2
  exit 2
}
step() { printf '== %s (%ds)\n' "$*" "$SECONDS"; }
lower() { printf '%s' "$1" | tr '[:upper:]' '[:lower:]'; }

# Arrays are expanded as ${a[@]+"${a[@]}"}, because the bash 3.2 of macOS treats an empty one as unset.
all=()
for project in tests/*Tests/*.csproj; do
  all+=("$(basename "$project" .csproj)")
done

projects=() tier='' filter='' shard='' shards='' install=''
while [[ $# -gt 0 ]]; do
  case $1 in
    --fast | --gate | --full)
      [[ -z $tier || $tier == "${1#--}" ]] || refuse "Choose one of --fast, --gate and --full."
      tier=${1#--}
      ;;
    --install) install=1 ;;
    --shard)
      fraction='^([1-9][0-9]{0,3})/([1-9][0-9]{0,3})$'
      [[ ${2:-} =~ $fraction && ${BASH_REMATCH[1]} -le ${BASH_REMATCH[2]} ]] ||
        refuse "--shard requires i/n with i from 1 to n, such as 2/4, but got '${2:-}'."
      shard=${BASH_REMATCH[1]} shards=${BASH_REMATCH[2]}
      shift
      ;;
    --filter)
      [[ -n ${2:-} ]] || refuse "--filter requires a part of a test name."
      filter=$2
      shift
      ;;
    --help | -h)
      usage
      exit 0
      ;;
    -*) refuse "Unknown option $1." ;;
    *)
      part=actordist.$(lower "${1#ActorDist.}")
      found=
      for name in ${all[@]+"${all[@]}"}; do
        case $(lower "$name") in "$part" | "${part}tests" | "$part.tests") found=$name ;; esac
      done
      [[ -n $found ]] || refuse "Unknown test project '$1'."
      projects+=("$found")
      ;;
  esac
  shift
done
[[ -z $shard || $tier == full ]] || refuse "--shard requires --full."
[[ $tier != gate || -z $filter${projects[*]:-} ]] || refuse "--gate takes no project and no --filter."
[[ -n $tier$filter || ${#projects[@]} -gt 0 ]] || tier=default
[[ ${#projects[@]} -gt 0 ]] || projects=(${all[@]+"${all[@]}"})

[[ -z $install ]] || scripts/dev/install-test-tools.sh

. scripts/dotnet-root.env
. scripts/short-lived.env
# Write protection of compiled code slows the start of each process and guards nothing in a test.
export DOTNET_EnableWriteXorExecute=${DOTNET_EnableWriteXorExecute:-0}

step "build"
if [[ " ${projects[*]} " == *" ActorDist.SystemTests "* ]]; then
  scripts/build-lab.sh --check ActorDist.sln
else
  for name in ${projects[@]+"${projects[@]}"}; do
    scripts/build-lab.sh --check "tests/$name"
  done
fi

results=$PWD/artifacts/test-results/$(date +%Y%m%d-%H%M%S)-${tier:-selected}-$$
mkdir -p "$results"
# On Windows, ln would copy the empty folder.
[[ ${OS:-} == Windows_NT ]] || ln -sfn "${results##*/}" artifacts/test-results/latest
export ACTORDIST_TEST_RESULTS=$results

selection=()
[[ -z $filter ]] || selection+=(--filter-method "*$filter*")
case $tier in
  default) selection+=(--filter-not-trait tier=full) ;;
  fast) selection+=(--filter-not-trait tier=full speed=slow) ;;
  full | gate) selection+=(--filter-trait tier=full) ;;
esac

# methods_of PROJECT FILTER...: the full names of the matching test methods, sorted.
methods_of() {
  "artifacts/bin/$1/release/$1" --xunit-list methods --no-ansi "${@:2}" --ignore-exit-code 8 |
    sed -nE 's/^ *([^[:space:]]+\.[^[:space:].]+)[[:space:]]*$/\1/p' | sort -u
}

selected_methods() {
  local name
  for name in ${projects[@]+"${projects[@]}"}; do
    methods_of "$name" ${selection[@]+"${selection[@]}"}
  done
}

if [[ $tier == gate ]]; then
  selected_methods >"$results/full-tier.txt"
  selection=(--filter-trait tier=full --filter-method)
  while IFS= read -r name; do
    if grep -qxF "$name" "$results/full-tier.txt"; then
      selection+=("$name")
    elif grep -qF "$name." "$results/full-tier.txt"; then
      selection+=("$name.*")
    else
      # A renamed test must not leave the gate unnoticed.
      refuse "tests/gate.txt lists $name, which is no class or method of the full tier."
    fi
  done < <(grep '^[^#]' tests/gate.txt)
elif [[ -n $shard ]]; then
  selected_methods | scripts/dev/test-shards.sh "$shard" "$shards" >"$results/classes.txt"
  classes=()
  while IFS= read -r name; do classes+=("$name"); done <"$results/classes.txt"
  [[ ${#classes[@]} -gt 0 ]] || refuse "Shard $shard/$shards has no tests. Use fewer shards."
  step "shard $shard/$shards: ${classes[*]##*.}"
  selection+=(--filter-class ${classes[@]+"${classes[@]}"})
fi

# Runs a command, and kills it after a number of minutes.
within() {
  local deadline=$((SECONDS + $1 * 60))
  (
    # The watcher is a child of the process that becomes the command, so Ctrl+C still reaches the command.
    pid=$(exec sh -c 'echo "$PPID"')
    while kill -0 "$pid"; do
      ((SECONDS < deadline)) || kill -TERM "$pid"
      ((SECONDS < deadline + 30)) || kill -KILL "$pid"
      sleep 1
    done >/dev/null 2>&1 &
    exec "${@:2}"
  )
}

# run PROJECT[-PART] OPTION...: each part of a project has its own report.
run() {
  local name=${1%-*} status=0 limit=240 with_actors='Autoscale|Cluster|Node' options=(${selection[@]+"${selection[@]}"} "${@:2}")
  # In these projects, the classes named "Spec" start actor systems.
  [[ $tier != fast || ! $name =~ $with_actors ]] || options+=(--filter-not-class '*Spec')
  # Exit code 8 means that no test matched. Only the default tier has tests in every project.
  if [[ $tier == default ]]; then limit=20; else options+=(--ignore-exit-code 8); fi
  within "$limit" nice -n "${niceness:-0}" "artifacts/bin/$name/release/$name" --progress off --no-ansi --long-running 600 \
    --results-directory "$results" --report-xunit-xml --report-xunit-xml-filename "$1.xml" "${options[@]}" 2>&1 || status=$?
  echo "$status" >"$results/$1.status"
}
run_quietly() {
  run "$1" >"$results/$1.log"
  step "$1 finished"
}
run_verbosely() {
  run "$@" --output Detailed | tee "$results/$1.log" | while IFS= read -r line; do
    case ${line%% ActorDist.*} in passed | failed | skipped) echo "   ${line/ActorDist./}" ;; esac
  done
  step "$1 finished"
}

# A busy machine cannot disturb virtual time. So the simulated system tests run in parallel, in the CPU time that real nodes leave idle.
run_system_tests() {
  local method threads simulated=()
  # Real nodes live for seconds here, so they start counting calls as late as those of cluster.sh.
  local jit_delay=${DOTNET_TC_CallCountingDelayMs:-BB8}
  # xunit joins two filters on traits with "or", so the tier and this trait are listed separately.
  methods_of "$1" ${selection[@]+"${selection[@]}"} >"$results/selected.txt"
  methods_of "$1" --filter-trait time=simulated | comm -12 - "$results/selected.txt" >"$results/simulated.txt"
  while IFS= read -r method; do simulated+=("$method"); done <"$results/simulated.txt"
  if [[ ${#simulated[@]} -gt 0 ]]; then
    # Each simulation holds a whole cluster in memory.
    threads=$(getconf _NPROCESSORS_ONLN)
    ((threads <= 8)) || threads=8
    (
      selection=(--filter-method ${simulated[@]+"${simulated[@]}"})
      niceness=19 run_verbosely "$1-simulated" --parallel all --max-threads "$threads"
    ) &
    DOTNET_TC_CallCountingDelayMs=$jit_delay run_verbosely "$1" --filter-not-method ${simulated[@]+"${simulated[@]}"}
    wait $!
  else
    DOTNET_TC_CallCountingDelayMs=$jit_delay run_verbosely "$1"
  fi
}

# Tests of actors mostly wait, so several such projects run at a time, but only two if the full tier's load tests are among them. Those that
# start whole clusters run alone afterwards, because their nodes need the cores. The projects that only compute use the idle CPU time
# meanwhile, at a low priority.
if [[ $tier == default ]]; then lanes=3; else lanes=2; fi
step "tests"
computing=() with_timers=() alone=()
for name in ${projects[@]+"${projects[@]}"}; do
  case $name in
    *SystemTests | *Testbed*) [[ $tier == fast ]] || alone+=("$name") ;;
    *.Core.Tests | *.Verification.Tests) computing+=("$name") ;;
    *.Cluster.Tests) with_timers=("$name" ${with_timers[@]+"${with_timers[@]}"}) ;;
    *) with_timers+=("$name") ;;
  esac
done
(
  for name in ${computing[@]+"${computing[@]}"}; do
    niceness=19 run_quietly "$name"
  done
) &
(
  for name in ${with_timers[@]+"${with_timers[@]}"}; do
    while [[ $(jobs -rp | wc -l) -ge $lanes ]]; do
      sleep 0.2
    done
    run_quietly "$name" &
  done
  wait
)
for name in ${alone[@]+"${alone[@]}"}; do
  if [[ $name == *SystemTests && $tier != default ]]; then run_system_tests "$name"; else run_verbosely "$name"; fi
done
wait

exec scripts/dev/test-report.sh "$results"
