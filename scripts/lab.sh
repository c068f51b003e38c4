#!/usr/bin/env bash
# Experiments, fault injection and checkers:
#   lab.sh test --app PROJECT [--simulate] [--json]   does your application lose or repeat writes under faults?
#   lab.sh simulate [--seed S] [--count N] [--json]   registers against a simulated network, disks and crashes
#   lab.sh simulate cluster [--seed S] [--count N]    whole nodes in virtual time, under random faults
#   lab.sh killmatrix [--simulated] [--json]          one rule broken at a time, and which experiment catches it
#   lab.sh list                                       the experiments, with their worlds and claims
#   lab.sh run NAME [--world W] [--seed S] [--json]   one of them, with a verdict and a report
#   lab.sh nemeses                                    the faults, and whether each works on this machine
#   lab.sh soak --minutes N [--seed S] [--json]       all workloads under random faults; stops at a violation
#   lab.sh report DIR                                 regenerate the report of a run
#   lab.sh rejudge DIR                                check a run's histories again and report changed verdicts
#   lab.sh judge FILE --model NAME [--json]           check a Jepsen-style history
#   lab.sh --help                                     everything else
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/scripts/short-lived.env"

case " ${*:-} " in
  " simulate "* | " killmatrix "* | *" --mutant"*) "$root/scripts/build-lab.sh" ;;
  " test "* | " node "* | " judge "* | " rejudge "* | " report "* | " list "* | " --help ") "$root/scripts/build-lab.sh" Exercises ;;
  *) "$root/scripts/build-lab.sh" Experiments ;;
esac

exec dotnet "$root/artifacts/bin/ActorDist.Tools/release/actordist-tools.dll" "$@"
