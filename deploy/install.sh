#!/bin/sh
# Installs or upgrades ActorDist from the unpacked archive that contains this script. Run it as root.
#   install.sh NODE-FOLDER   installs the programs, the systemd unit, and a node's folder from `actordist init`
#   install.sh               installs only the programs. A running node keeps its version until it restarts
set -eu
umask 022
fail() {
  echo "install.sh: $*" >&2
  exit 2
}

here=$(dirname "$0") node=${1:-}
case $node in -*)
  sed -n '2,4s/^# //p' "$0"
  [ "$node" = --help ] && exit 0 || exit 2
  ;;
esac
[ -f "$here/VERSION" ] || fail "run the copy in an archive from scripts/build-archive.sh."
[ "$(id -u)" = 0 ] || fail "run it as root."
if [ -n "$node" ]; then
  [ -f "$node/node.conf" ] || fail "$node has no node.conf. Pass one node's folder from actordist init."
  [ ! -e /etc/actordist/node.conf ] || fail "/etc/actordist/node.conf exists. To upgrade, run install.sh without arguments."
fi

# Each build has its own folder, because a running node loads assemblies on demand.
version=$(cat "$here/VERSION")
target=/opt/actordist/$version
mkdir -p /opt/actordist
if [ ! -d "$target" ]; then
  rm -rf "$target.partial"
  cp -R "$here/bin" "$target.partial"
  chmod -R a+rX "$target.partial"
  "$target.partial/pbm" --version >/dev/null || fail "this archive does not run on this machine. Build it with another --runtime."
  mv "$target.partial" "$target"
fi
for program in actordist pbm; do
  ln -sf "$target/$program" "/opt/actordist/$program"
  ln -sf "/opt/actordist/$program" "/usr/local/bin/$program"
done
echo "Installed ActorDist $version. A running node uses it after: systemctl restart actordist"
[ -n "$node" ] || exit 0

id actordist >/dev/null 2>&1 || useradd --system --user-group --home-dir /var/lib/actordist --shell /usr/sbin/nologin actordist
install -d -o actordist -g actordist -m 700 /var/lib/actordist
install -d -g actordist -m 750 /etc/actordist
find -L "$node" -maxdepth 1 -type f -exec install -g actordist -m 640 {} /etc/actordist/ \;
# The node deletes its permit after the bootstrap, and can write only to its data directory.
if [ -f /etc/actordist/bootstrap-permit ]; then
  mv /etc/actordist/bootstrap-permit /var/lib/actordist/
  rm "$node/bootstrap-permit" || echo "Delete $node/bootstrap-permit before you install from that folder again." >&2
fi
sed -i 's|= "bootstrap-permit"|= "/var/lib/actordist/bootstrap-permit"|' /etc/actordist/node.conf
install -D -m 644 "$here/actordist.service" /etc/systemd/system/actordist.service
setpriv --reuid actordist --regid actordist --clear-groups /opt/actordist/actordist check --config /etc/actordist/node.conf ||
  fail "correct /etc/actordist/node.conf before starting the service. Its data directory must be /var/lib/actordist."
echo "Start the node with: systemctl enable --now actordist"
