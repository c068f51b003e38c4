#!/usr/bin/env bash
# Builds the packages and tests them from a local feed in an empty directory: installs the tools, runs the demo and a
# cluster with them, tests a new application with `lab test`, and compiles and runs examples/parts.
#   try-packages.sh [FEED]      the folder for the packages (default: one that is removed at the end)
#   try-packages.sh --from URL  packs a clone of this git URL, such as file:///srv/git/actordist.git, instead of the working tree.
#                               The packages of the last such commit are kept in artifacts/packed, and reused
#   try-packages.sh --quick     leaves out the node and the lab, and the example that needs them
#   try-packages.sh --pack-only FEED   only builds the packages
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/dotnet-root.env
sources=$PWD
feed='' pack_only='' url='' tools=(Pbm Node Lab)
while [[ $# -gt 0 ]]; do
  case $1 in
    --from)
      url=${2:?--from wants a git URL}
      shift
      ;;
    --quick) tools=(Pbm) ;;
    --pack-only) pack_only=1 ;;
    -*)
      sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
      [[ $1 == --help ]] && exit 0 || exit 2
      ;;
    *) feed=$(mkdir -p "$1" && cd "$1" && pwd) ;;
  esac
  shift
done
if [[ -n $pack_only && -z $feed ]]; then
  echo "--pack-only requires a folder, such as: try-packages.sh --pack-only packages" >&2
  exit 2
fi
work=$(mktemp -d)
feed=${feed:-$work/feed}
end() {
  [[ ! -x $work/tools/lab ]] || "$work/tools/lab" cluster down --home "$work/cluster" >/dev/null 2>&1 || true
  rm -rf "$work"
}
trap end EXIT
step() { printf '== %s (%ds)\n' "$*" "$SECONDS"; }

if [[ -n $url ]]; then
  step "clone $url"
  sources=$work/sources
  git clone --quiet "$url" "$sources"
fi

# The SDK of a Linux distribution calls its platform ubuntu.24.04-x64, for example. No compiler package has such a name.
machine=$(dotnet msbuild src/ActorDist.Pbm -getProperty:NETCoreSdkPortableRuntimeIdentifier)
# pack PROJECT FOLDER: runs inside the sources, so that their global.json applies.
# It takes minutes, so it prints each project and package when it is done.
pack() {
  step "pack $1"
  (cd "$sources" && dotnet pack "$1" -c Release -v minimal -nologo -tl:off -o "$2" -p:PackageRuntimes="$machine" -p:RunAnalyzers=false) |
    while IFS= read -r line; do
      case $line in
        *"Successfully created package"*) line=${line##*[/\\]} && echo "packed ${line%\'*}" ;;
        *" -> "*.dll) line=${line%% -> *} && echo "built ${line##* }" ;;
        *" -> "* | *Restored* | *" restore"*) ;;
        *) echo "$line" ;;
      esac
    done
}
pack_all() {
  local tool project projects=''
  for tool in "${tools[@]}"; do
    project=src/ActorDist.$tool
    [[ $tool != Lab ]] || project=src/tools/ActorDist.Tools
    pack "$project" "$1"
  done
  # All libraries at once, so that their shared projects are built once.
  mkdir -p "$sources/artifacts"
  for project in "$sources"/src/*/*.csproj; do
    if grep -q Package.props "$project" && ! grep -q '<OutputType>Exe' "$project"; then
      projects+="<Project Path=\"../${project#"$sources"/}\" />"
    fi
  done
  echo "<Solution>$projects</Solution>" >"$sources/artifacts/libraries.slnx"
  pack artifacts/libraries.slnx "$1"
}
if [[ -n $url ]]; then
  cached=$PWD/artifacts/packed/$(git -C "$sources" rev-parse HEAD)-$(dotnet --version)-$machine-${#tools[@]}
  if [[ ! -d $cached ]]; then
    rm -rf artifacts/packed
    pack_all "$cached.partial"
    git -C "$sources" diff --exit-code --stat || { echo "Packing changed these tracked files." >&2 && exit 1; }
    mv "$cached.partial" "$cached"
  fi
  mkdir -p "$feed"
  cp "$cached"/* "$feed"
else
  pack_all "$feed"
fi
ls "$feed"
[[ -z $pack_only ]] || exit 0

# Packages of an earlier try have the same version: nothing of ours may come from the user's cache.
export NUGET_PACKAGES=$work/packages
unset ACTORDIST_NODES
cat >"$work/NuGet.Config" <<XML
<configuration><packageSources><add key="tried" value="$feed" /></packageSources></configuration>
XML
cd "$work"

step "tools"
for tool in "${tools[@]}"; do
  dotnet tool install "ActorDist.$tool" --tool-path tools --configfile NuGet.Config -v quiet
done
# Each bundled package has a notice.
find tools/.store -name '*.deps.json' | while IFS= read -r bundled; do
  sed -nE 's|^ *"path": "(.+)/.+",|\1|p' "$bundled" | while read -r package; do
    [[ -z $(find "${bundled%/*}" -iname "$package.dll") ]] || grep -qi "^${package}[ .]" "${bundled%.deps.json}.NOTICES.txt" || {
      echo "The notices beside $bundled lack $package." >&2
      exit 1
    }
  done
done
tools/pbm --version
if [[ -x tools/lab ]]; then
  tools/actordist --help >/dev/null
  tools/lab list >/dev/null
  tools/lab demo --nodes 3 --requests 200
  tools/lab cluster up 3 --free-ports --home cluster
  address() { tools/lab cluster status --home cluster --json | grep -oE "\"$1\": *\"[^\"]*\"" | head -1 | cut -d'"' -f4; }
  tools/pbm "$(address pbm)" autoscale load -n 50
  tools/pbm "$(address pbm)" register put -k color -v green
  tools/pbm "$(address pbm)" register get -k color | grep green
  # The client's example asks a node.
  ACTORDIST_NODES=http://$(address http)
  export ACTORDIST_NODES

  step "lab test"
  "$sources/scripts/dev/try-lab-test.sh" "$work/tools/lab"
fi

# The examples build in one solution, so that they share a restore and a compiler.
step "examples"
solution=''
for example in "$sources"/examples/parts/*.cs; do
  package=$(sed -n '1s/^\/\/ Package: //p' "$example")
  name=$(basename "$example" .cs)
  mkdir -p "parts/$name"
  cp "$example" "parts/$name/Program.cs"
  # An application that uses the generic host has its own reference to it.
  host=
  if grep -q 'using Microsoft.Extensions.Hosting;' "$example"; then
    host='<PackageReference Include="Microsoft.Extensions.Hosting" Version="10.*" />'
  fi
  cat >"parts/$name/$name.csproj" <<XML
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <Nullable>enable</Nullable>
    <NuGetAudit>false</NuGetAudit>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="$package" Version="0.*" />
    $host
  </ItemGroup>
</Project>
XML
  solution+="<Project Path=\"parts/$name/$name.csproj\" />"
done
echo "<Solution>$solution</Solution>" >parts.slnx
dotnet build parts.slnx -v quiet -nologo -p:RunAnalyzers=false
for part in parts/*; do
  [[ $part != parts/client || -n ${ACTORDIST_NODES:-} ]] || continue
  step "$part"
  dotnet "$part/bin/Debug/net10.0/${part#parts/}.dll"
done
step "the packages work"
