#!/usr/bin/env bash
# Restores exactly the locked packages, builds in Release, and runs tests:
#   test.sh                             every test, after a look at the format
#   test.sh --fast                      without processes, actor systems and long searches: under 90 s where it is built
#   test.sh Cluster                     one library's tests: Architecture, Autoscale, Cluster, Core, Lab, Node, Pbm, Testbed, Verification; System starts nodes
#   test.sh Cluster Core --filter Lock  of two, those whose name has "Lock" in it: namespace, class or method
# The last line is "N passed, N failed, N skipped", the failed tests stand right before it, with why, and the slowest ones before those; the
# exit code is 0 only if something was tested and nothing failed.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

usage() { sed -n '2,/^set /{s/^# \{0,1\}//p}' scripts/test.sh; }
refuse() {
  printf '%s\n\n' "$1" >&2
  usage >&2
  exit 2
}
step() { printf '== %s (%ds)\n' "$*" "$SECONDS"; }

all=()
for project in tests/*/*.csproj; do
  name=$(basename "$project" .csproj)
  [[ $name == ActorDist.Benchmarks ]] || all+=("$name")
done

projects=() fast='' filter=''
while [[ $# -gt 0 ]]; do
  case $1 in
    --fast) fast=1 ;;
    --filter)
      [[ -n ${2:-} ]] || refuse "--filter wants a part of a name"
      filter=$2
      shift
      ;;
    --help | -h)
      usage
      exit 0
      ;;
    -*) refuse "there is no option $1" ;;
    *)
      part=${1#ActorDist.}
      found=
      for name in "${all[@]}"; do
        [[ ${name,,} != actordist.${part,,} && ${name,,} != actordist.${part,,}.tests && ${name,,} != actordist.${part,,}tests ]] || found=$name
      done
      [[ -n $found ]] || refuse "there are no tests of '$1'"
      projects+=("$found")
      ;;
  esac
  shift
done

whole=
if [[ ${#projects[@]} -eq 0 ]]; then
  projects=("${all[@]}")
  [[ -n $fast$filter ]] || whole=1
fi

has_system=
for name in "${projects[@]}"; do
  [[ $name != ActorDist.SystemTests || -n $fast ]] || has_system=1
done

if [[ -n $has_system ]]; then
  # The page's tests drive Debian's Chromium and check its accessibility with axe-core; where neither is there nor can be had, they are
  # reported as skipped with what is missing.
  missing=()
  [[ -x /usr/bin/chromium ]] || missing+=(chromium)
  [[ -x /usr/sbin/iptables ]] || missing+=(iptables)
  [[ -x /usr/sbin/ip ]] || missing+=(iproute2)
  [[ -x /usr/sbin/haproxy ]] || missing+=(haproxy)
  if [[ ${#missing[@]} -gt 0 && $(id -u) -eq 0 ]] && command -v apt-get >/dev/null; then
    step "install ${missing[*]}"
    { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"; } >/dev/null ||
      echo "${missing[*]} could not be installed" >&2
  fi
  for tools in Page Deploy; do
    if [[ ! -d tests/ActorDist.SystemTests/$tools/node_modules ]] && command -v npm >/dev/null; then
      step "install what checks $tools, locked"
      npm ci --prefix "tests/ActorDist.SystemTests/$tools" --ignore-scripts --no-audit --no-fund --silent ||
        echo "what checks $tools could not be installed" >&2
    fi
  done
fi

# The compiler is short-lived too. Keeping compiled code from being writable slows the start of each process, and guards nothing in a test.
. scripts/short-lived.env
export DOTNET_EnableWriteXorExecute=${DOTNET_EnableWriteXorExecute:-0}

# One compiler for all projects, which is ended again: starting one for each takes most of the time of a build.
compiler=actordist-$$
build() {
  dotnet build "$1" -c Release --no-restore -v quiet -nologo -p:Precompile=true -p:UseSharedCompilation=true -p:SharedCompilationId="$compiler"
}
end_compiler() {
  local process
  for process in $(pgrep -f -- "-pipename:$compiler" || true); do
    # It ends by itself when it is idle for long; where there is no pgrep it is left to that.
    kill "$process" 2>/dev/null || true
  done
}

if [[ ${#projects[@]} -eq ${#all[@]} ]]; then
  step "restore, locked"
  dotnet restore ActorDist.sln --locked-mode -v quiet
  step "build, Release"
  mkdir -p artifacts
  touch artifacts/build-lab.stamp.next
  if ! scripts/precompile.sh --is-done; then
    # Libraries copy no packages: they are built while those are compiled to machine code.
    scripts/precompile.sh &
    build src/ActorDist.Autoscale
    wait
  fi
  build ActorDist.sln
  # What build-lab.sh builds is among it: the scripts under test need not build it again.
  mv artifacts/build-lab.stamp.next artifacts/build-lab.stamp
else
  step "build, Release"
  [[ -z $has_system ]] || scripts/build-lab.sh
  for name in "${projects[@]}"; do
    dotnet restore "tests/$name" --locked-mode -v quiet
    build "tests/$name"
  done
fi
end_compiler
if [[ -n $whole ]]; then
  step "format"
  dotnet format whitespace . --folder --exclude artifacts --verify-no-changes
fi

results=$(mktemp -d)
trap 'rm -rf "$results"' EXIT

# A project's tests; what they print waits until they end, so that two at a time do not mix.
run() {
  local status=0 choice=()
  [[ -z $filter ]] || choice+=(--filter-method "*$filter*")
  [[ -z $fast ]] || choice+=(--filter-not-trait speed=slow)
  # In these libraries, classes named "Spec" start actor systems.
  if [[ -n $fast && $1 =~ (Autoscale|Cluster|Node) ]]; then
    choice+=(--filter-not-class '*Spec')
  fi
  "artifacts/bin/$1/release/$1" --progress off --no-ansi --results-directory "$results" "${choice[@]}" \
    --report-xunit-xml --report-xunit-xml-filename "$1.xml" >"$results/$1.log" 2>&1 || status=$?
  # 8: nothing had such a name.
  [[ $status -ne 8 || -z $filter ]] || status=0
  echo "$status" >"$results/$1.status"
  step "$1"
  cat "$results/$1.log"
}

# Two at a time, but the system tests by themselves: their nodes need the cores. All tests of the testbed start clusters.
for name in "${projects[@]}"; do
  if [[ $name != ActorDist.SystemTests && ($name != ActorDist.Testbed.Tests || -z $fast) ]]; then
    while [[ $(jobs -rp | wc -l) -ge 2 ]]; do
      wait -n
    done
    run "$name" &
  fi
done
wait
[[ -z $has_system ]] || run ActorDist.SystemTests

passed=0 failed=0 skipped=0 names=()
for name in "${projects[@]}"; do
  [[ -e $results/$name.status ]] || continue
  # The runner's own count: <assembly ... total="48" passed="48" failed="0" skipped="0" ... errors="0">.
  summary=$(grep -o '<assembly [^>]*>' "$results/$name.xml" 2>/dev/null || true)
  count() { sed -nE "s/.* $1=\"([0-9]+)\".*/\1/p" <<<"$summary"; }
  failures=$(($(count failed) + $(count errors) + 0))
  # <test id="..." name="ActorDist.Node.Tests.X.Y" result="Fail" ...>
  while IFS= read -r test; do
    names+=("$name: $test")
  done < <(grep -o '<test [^>]*result="Fail"' "$results/$name.xml" 2>/dev/null | sed -nE 's/.* name="([^"]*)".*/\1/p')
  # A runner that fails without a failed test has crashed or has found no test.
  status=$(cat "$results/$name.status")
  if [[ $status -ne 0 && $failures -eq 0 ]]; then
    echo "$name failed with exit code $status" >&2
    names+=("$name: exit code $status")
    failures=1
  fi

  passed=$((passed + $(count passed) + 0))
  failed=$((failed + failures))
  skipped=$((skipped + $(count skipped) + 0))
done

step "done"
# Where the time went: tests of more than ten seconds, <test ... name="..." ... time="12.3456789" ...>.
grep -oh '<test [^>]*>' "$results"/*.xml 2>/dev/null | sed -nE 's/.* name="([^"]*)".* time="([0-9]{2,})\..*/\2 s \1/p' | sort -rn | head -n 10 || true
if [[ ${#names[@]} -gt 0 ]]; then
  # Whoever sees only the end of a long log sees why.
  grep -h -m 5 -A 5 '^failed ' "$results"/*.log | cut -c 1-400 || true
  printf 'failed: %s\n' "${names[@]}"
fi
if [[ $((passed + failed + skipped)) -eq 0 ]]; then
  echo "no test has '$filter' in its name" >&2
fi

echo "$passed passed, $failed failed, $skipped skipped"
[[ $failed -eq 0 && $((passed + skipped)) -gt 0 ]]
