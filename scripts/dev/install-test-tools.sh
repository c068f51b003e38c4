#!/usr/bin/env bash
# Installs the tools that the full test tier and lint.sh use: missing Debian packages (as root or with sudo), and inside this checkout locked
# npm packages, PowerShell, promtool, nginx, PostgreSQL and OpenSSL for Arm64. The default test tier needs none of them.
#   --openstack   instead unpacks Debian 12's Keystone and Nova into artifacts/openstack (about 350 MB), for OpenStackGuideSpec
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

# unpack FOLDER PACKAGE...: extracts the packages and their missing dependencies. Installing them would start services.
unpack() {
  local folder=$1 packages
  shift
  mapfile -t packages < <(apt-get --simulate --no-install-recommends install "$@" | awk '$1 == "Inst" { print $2 }')
  rm -rf "$folder.partial" && mkdir -p "$folder.partial" &&
    (cd "$folder.partial" && apt-get -qq download "$@" "${packages[@]}" &&
      printf '%s\n' ./*.deb | xargs -I {} dpkg-deb -x {} . && rm ./*.deb) &&
    mv "$folder.partial" "$folder"
}

# Its programs need the libraries that were unpacked beside them, so each gets a wrapper in bin.
unpack_postgresql() {
  local root=$PWD/artifacts/postgresql program
  unpack "$root" postgresql && mkdir "$root/bin" || return
  for program in "$root"/usr/lib/postgresql/*/bin/{initdb,postgres}; do
    printf '#!/usr/bin/env bash\nLD_LIBRARY_PATH=%q exec %q "$@"\n' "$root/usr/lib/$(uname -m)-linux-gnu" "$program" \
      >"$root/bin/${program##*/}"
  done
  chmod +x "$root"/bin/*
}

if [[ $* == --openstack ]]; then
  echo "Unpacking Keystone and Nova"
  [[ -d artifacts/openstack ]] ||
    unpack artifacts/openstack python3-{keystone,nova,placement,oslotest,wsgi-intercept,testresources,testscenarios,ddt}
  exit
elif [[ $# -gt 0 ]]; then
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' scripts/dev/install-test-tools.sh
  [[ $1 == --help ]] && exit 0 || exit 2
fi

missing=()
# A program, followed by its package if that has another name.
for tool in chromium curl faketime haproxy ip:iproute2 iptables npm pyflakes3 shellcheck strace; do
  PATH=$PATH:/usr/sbin command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
done
# The browser tests measure text, so they need the font that Chromium recommends.
compgen -G '/usr/share/fonts/*/liberation*' >/dev/null || compgen -G '/usr/share/fonts/liberation*' >/dev/null || missing+=(fonts-liberation)
# For emulate.sh. Unlike qemu-user-static, qemu-user registers no binfmt handlers.
if [[ $(uname -sm) == 'Linux x86_64' ]] && command -v apt-get >/dev/null; then
  emulates=1
  command -v wine >/dev/null || missing+=(wine wine64)
  command -v qemu-aarch64 >/dev/null || missing+=(qemu-user)
  [[ -e /usr/aarch64-linux-gnu/lib/libstdc++.so.6 ]] || missing+=(libstdc++6-arm64-cross)
fi
if [[ ${#missing[@]} -gt 0 ]]; then
  as_root=(env DEBIAN_FRONTEND=noninteractive)
  [[ $(id -u) -eq 0 ]] || as_root=(sudo --non-interactive "${as_root[@]}")
  if "${as_root[@]}" apt-get --version >/dev/null 2>&1; then
    echo "Installing ${missing[*]}"
    "${as_root[@]}" apt-get update -qq
    "${as_root[@]}" apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
  else
    echo "warning: installing packages requires apt-get, and root or sudo. Tests that need these will be skipped: ${missing[*]}" >&2
  fi
fi

# OpenSSL has no cross package. Private package lists leave the machine's architectures unchanged.
openssl=$PWD/artifacts/emulated/openssl
if [[ -n ${emulates:-} && ! -d $openssl/usr ]]; then
  echo "Unpacking OpenSSL for Arm64"
  lists=$(mktemp -d)
  trap 'rm -rf "$lists"' EXIT
  mkdir -p "$openssl" "$lists/partial"
  [[ $(id -u) -ne 0 ]] || chown _apt "$lists"
  apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o Dir::State::lists="$lists" -o Dir::State::status=/dev/null -o Dir::Cache="$lists")
  (cd "$lists" && "${apt[@]}" update && "${apt[@]}" download '?name(^libssl3)!?virtual' && dpkg-deb -x libssl3*.deb "$openssl") ||
    echo "warning: OpenSSL for Arm64 could not be downloaded, so the test under qemu will be skipped." >&2
fi

# Installing Debian's package would also start a Prometheus server.
if ! PATH=$PATH:artifacts/tools command -v promtool >/dev/null; then
  echo "Unpacking promtool"
  mkdir -p artifacts/tools
  (cd artifacts/tools && apt-get -qq download prometheus &&
    dpkg-deb --fsys-tarfile prometheus_*.deb | tar -x --strip-components 3 ./usr/bin/promtool && rm prometheus_*.deb) ||
    echo "warning: promtool could not be downloaded, so the test of the alerts will be skipped." >&2
fi

if [[ ! -d artifacts/nginx ]]; then
  echo "Unpacking nginx"
  unpack artifacts/nginx nginx || echo "warning: nginx could not be downloaded, so the test behind a proxy will be skipped." >&2
fi

if ! compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null && [[ ! -d artifacts/postgresql/bin ]]; then
  echo "Unpacking PostgreSQL"
  unpack_postgresql || echo "warning: PostgreSQL could not be downloaded, so the test of a failing database will be skipped." >&2
fi

PATH=$PATH:artifacts/tools command -v pwsh >/dev/null || dotnet tool install PowerShell --version 7.6.10 --tool-path artifacts/tools

for folder in tests/lint tests/ActorDist.SystemTests/{Page,Deploy,OpenApi}; do
  if [[ $folder/package-lock.json -nt $folder/node_modules ]]; then
    echo "Installing the npm packages of $folder"
    npm ci --prefix "$folder" --ignore-scripts --no-audit --no-fund --loglevel error
  fi
done
