#!/usr/bin/env bash
# Builds actordist-RUNTIME.tar.gz: the node, pbm, the .NET runtime and an installer. A server then needs no .NET. Prints the archive's path.
#   build-archive.sh [FOLDER]       the output folder (default: the current one)
#   build-archive.sh --runtime RID  for another platform, such as linux-arm64 (default: this machine's)
#   build-archive.sh --quick        skips precompilation, so the programs start more slowly
set -euo pipefail
output=$PWD runtime='' precompile=true
while [[ $# -gt 0 ]]; do
  case $1 in
    --runtime)
      runtime=${2:?--runtime requires a value such as linux-arm64}
      shift
      ;;
    --quick) precompile=false ;;
    -*)
      sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
      [[ $1 == --help ]] && exit 0 || exit 2
      ;;
    *) output=$(mkdir -p "$1" && CDPATH='' cd "$1" && pwd) ;;
  esac
  shift
done
cd "$(dirname "${BASH_SOURCE[0]}")/.."
runtime=${runtime:-$(dotnet msbuild src/ActorDist.Pbm -getProperty:NETCoreSdkPortableRuntimeIdentifier)}
version=$(dotnet msbuild src/ActorDist.Pbm -p:Configuration=Release -t:VersionFromGit -getProperty:Version)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/actordist

for project in Pbm Node; do
  echo "Publishing ActorDist.$project $version for $runtime" >&2
  dotnet publish "src/ActorDist.$project" -c Release -r "$runtime" --self-contained -o "$root/bin" -v quiet -nologo \
    -p:ArtifactsPath="$PWD/artifacts/archive" -p:CustomAfterMicrosoftCommonProps="$PWD/build/Archive.props" \
    -p:PublishReadyToRun="$precompile" >&2
done
cp deploy/install.sh deploy/actordist.service LICENSE "$root"
# macOS has shasum and bsdtar.
sum=(sha256sum) as_root=(--owner=0 --group=0)
command -v sha256sum >/dev/null || sum=(shasum -a 256)
[[ $(tar --version) != bsdtar* ]] || as_root=(--uid 0 --gid 0 --no-xattrs)
# The checksum tells builds with the same version apart, so that an upgrade always installs something.
checksum=$(find "$root/bin" -type f -print0 | sort -z | xargs -0 cat | "${sum[@]}" | cut -c1-8)
echo "$version-$checksum" >"$root/VERSION"
chmod -R a+rX,go-w "$root"
COPYFILE_DISABLE=1 tar -cf - -C "$work" "${as_root[@]}" actordist | gzip --fast >"$output/actordist-$runtime.tar.gz"
echo "$output/actordist-$runtime.tar.gz"
