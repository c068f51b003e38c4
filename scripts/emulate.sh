#!/usr/bin/env bash
# Runs this checkout's Release build as another platform. Requires Linux x64 and the tools of install-test-tools.sh.
#   emulate.sh windows ARGUMENT...   the lab under Wine, as root. Example: emulate.sh windows demo --nodes 3
#   emulate.sh arm64 probe NAME      a probe of the simulator under qemu. Example: emulate.sh arm64 probe Faults
#   emulate.sh arm64 plan FOLDER     whole nodes in the simulator: reads FOLDER/plan.json and writes outcome.json beside it
# Build first, with: build-lab.sh --check ActorDist.sln
# The exit code is that of the program, 2 for bad options, or 77 if this machine cannot emulate the platform.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/scripts/short-lived.env"
export DOTNET_EnableWriteXorExecute=0

require() {
  "${@:2}" >/dev/null 2>&1 && return
  echo "Emulation requires $1." >&2
  exit 77
}

lay_out() {
  require "Linux x64" test "$(uname -sm)" = "Linux x86_64"
  echo "Preparing .NET and the programs for $1 ..." >&2
  dotnet msbuild "$root/build/Emulate.csproj" -restore -t:LayOut -p:Emulated="$1" -v:quiet -nologo -nodeReuse:false >&2
  layout=$root/artifacts/emulated/$1
}

windows() {
  # Under Wine, a Windows pid can be mistaken for a Linux one. The namespace also ends every process with this script.
  # A randomly placed heap can cover an address that Wine 8 needs, and that process then fails to start. setarch prevents that.
  local isolated=(unshare --pid --kill-child --mount-proc setarch --addr-no-randomize)
  require "Wine. Run ./scripts/dev/install-test-tools.sh" command -v wine
  require "a pid namespace. Run as root" "${isolated[@]}" true
  lay_out win-x64
  # The prefix has a link to /. Inside the checkout, dotnet format would follow it and fail.
  WINEPREFIX=${XDG_CACHE_HOME:-$HOME/.cache}/actordist/wine-$(cksum <<<"$layout" | cut -d ' ' -f 1)
  mkdir -p "$WINEPREFIX"
  export WINEPREFIX WINEDEBUG=-all DOTNET_ROOT=Z:$layout/dotnet
  unset DOTNET_ROOT_X64 DISPLAY
  if [[ ! -e $WINEPREFIX/ready ]]; then
    echo "Setting up Wine ..." >&2
    # The overrides keep Wine from installing Mono, Gecko and menu entries.
    WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' "${isolated[@]}" sh -c 'wine winecfg -v win10 && wineserver -w' >&2
    touch "$WINEPREFIX/ready"
  fi
  # The shell stays as process 1, to reap the processes that Wine detaches.
  exec "${isolated[@]}" sh -c 'wine "$@"; exit $?' sh "$layout/bin/ActorDist.Lab/release/lab.exe" "$@"
}

arm64() {
  local openssl=$root/artifacts/emulated/openssl/usr/lib/aarch64-linux-gnu
  export QEMU_LD_PREFIX=/usr/aarch64-linux-gnu QEMU_SET_ENV=LD_LIBRARY_PATH=$openssl
  # The default processor has pointer authentication, which is slow to emulate.
  export QEMU_CPU=neoverse-n1
  require "qemu. Run ./scripts/dev/install-test-tools.sh" command -v qemu-aarch64
  require "libraries for Arm64. Run ./scripts/dev/install-test-tools.sh" ls "$openssl/libssl.so.3" "$QEMU_LD_PREFIX/lib/libstdc++.so.6"
  lay_out linux-arm64
  # The simulator copies "dotnet" into its private runtime and starts it there. A script needs no binfmt handler in the kernel.
  cat >"$layout/dotnet/dotnet" <<'END'
#!/bin/sh
program=${1%.dll}
shift
DOTNET_ROOT=${0%/*} exec qemu-aarch64 "$program" "$@"
END
  chmod +x "$layout/dotnet/dotnet"
  exec "$layout/dotnet/dotnet" "$layout/bin/$1" "${@:2}"
}

case $#:${1:-}:${2:-} in
  *:windows:?*) windows "${@:2}" ;;
  3:arm64:probe) arm64 ActorDist.Simulation.Probes/release/ActorDist.Simulation.Probes.dll "$3" 1 ;;
  3:arm64:plan) arm64 ActorDist.SimulationHost/release/actordist-sim.dll "$3" ;;
  *)
    sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
    [[ ${1:-} == --help ]] && exit 0 || exit 2
    ;;
esac
