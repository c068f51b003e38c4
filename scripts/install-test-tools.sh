#!/usr/bin/env bash
# Installs the tools that the full test tier and lint.sh use: missing Debian packages (as root), and locked npm packages inside this
# checkout. The default test tier needs none of them.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
if [[ $# -gt 0 ]]; then
  sed -n '2,/^set /{s/^# \{0,1\}//p}' scripts/install-test-tools.sh
  [[ $1 == --help ]] && exit 0 || exit 2
fi

missing=()
# A program, followed by its package if that has another name.
for tool in chromium curl faketime haproxy ip:iproute2 iptables npm shellcheck strace; do
  PATH=$PATH:/usr/sbin command -v "${tool%:*}" >/dev/null || missing+=("${tool#*:}")
done
# The browser tests measure text, so they need the font that Chromium recommends.
compgen -G '/usr/share/fonts/*/liberation*' >/dev/null || compgen -G '/usr/share/fonts/liberation*' >/dev/null || missing+=(fonts-liberation)
if [[ ${#missing[@]} -gt 0 ]]; then
  if [[ $(id -u) -ne 0 ]] || ! command -v apt-get >/dev/null; then
    echo "Installing packages requires root and apt-get. Install these and run the command again: ${missing[*]}" >&2
    exit 1
  fi
  echo "Installing ${missing[*]}"
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
fi

for folder in tests/lint tests/ActorDist.SystemTests/{Page,Deploy,OpenApi}; do
  if [[ $folder/package-lock.json -nt $folder/node_modules ]]; then
    echo "Installing the npm packages of $folder"
    npm ci --prefix "$folder" --ignore-scripts --no-audit --no-fund --loglevel error
  fi
done
