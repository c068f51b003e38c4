#!/usr/bin/env bash
# Builds the packages and tests them from a local feed in an empty directory: installs the tools, starts a cluster
# with them, and compiles and runs examples/parts.
#   try-packages.sh [FEED]      the folder for the packages (default: one that is removed at the end)
#   try-packages.sh --from URL  packs a clone of this git URL, such as file:///srv/git/actordist.git, instead of the working tree
#   try-packages.sh --quick     one tool, and the libraries whose examples need no node
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
sources=$PWD
work=$(mktemp -d)
feed=$work/feed url='' tools=(Pbm Node Lab) libraries=(Core Verification Client Faults Cluster Autoscale Testbed)
while [[ $# -gt 0 ]]; do
  case $1 in
    --from)
      url=${2:?--from wants a git URL}
      shift
      ;;
    --quick) tools=(Pbm) libraries=(Core Verification Client Faults Cluster Testbed) ;;
    -*)
      sed -n '2,/^set /{s/^# \{0,1\}//p}' "${BASH_SOURCE[0]}"
      [[ $1 == --help ]] && exit 0 || exit 2
      ;;
    *) feed=$(realpath -m "$1") ;;
  esac
  shift
done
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

step "pack"
machine=$(dotnet --info | sed -nE 's/^ *RID: *//p' | head -1)
# From within: settings of whatever folder this was called in have no part in it. Analysers change nothing in a package.
pack() { (cd "$sources" && dotnet pack "$1" -c Release -v quiet -nologo -o "$feed" -p:PackageRuntimes="$machine" -p:RunAnalyzers=false); }
for tool in "${tools[@]}"; do
  pack "src/ActorDist.$tool"
done
# All libraries at once, so that what they share is built once.
mkdir -p "$sources/artifacts"
projects=$(for library in "${libraries[@]}"; do echo "\"src/ActorDist.$library/ActorDist.$library.csproj\""; done | paste -sd,)
echo "{ \"solution\": { \"path\": \"../ActorDist.sln\", \"projects\": [$projects] } }" >"$sources/artifacts/libraries.slnf"
pack artifacts/libraries.slnf
ls "$feed"

# Packages of an earlier try have the same version: nothing of ours may come from the user's cache.
export NUGET_PACKAGES=$work/packages
cat >"$work/NuGet.Config" <<XML
<configuration><packageSources><add key="tried" value="$feed" /></packageSources></configuration>
XML
cd "$work"

step "tools"
export PATH=$work/tools:$PATH
for tool in "${tools[@]}"; do
  dotnet tool install "ActorDist.$tool" --tool-path tools --configfile NuGet.Config -v quiet
done
pbm --version
if [[ -x tools/lab ]]; then
  actordist --help >/dev/null
  lab list >/dev/null
  lab cluster up 3 --free-ports --home cluster
  address() { lab cluster status --home cluster --json | grep -oE "\"$1\": *\"[^\"]*\"" | head -1 | cut -d'"' -f4; }
  pbm "$(address pbm)" register put -k color -v green
  pbm "$(address pbm)" register get -k color | grep green
  # The client's example asks a node.
  ACTORDIST_NODES=http://$(address http)
  export ACTORDIST_NODES
fi

for example in "$sources"/examples/parts/*.cs; do
  library=$(sed -n '1s/^\/\/ Package: ActorDist\.//p' "$example")
  [[ " ${libraries[*]} " == *" $library "* && ($library != Client || -n ${ACTORDIST_NODES:-}) ]] || continue
  name=$(basename "$example" .cs)
  step "ActorDist.$library: $name"
  mkdir "$name"
  cp "$example" "$name/Program.cs"
  version=$(basename "$feed"/ActorDist."$library".[0-9]*.nupkg .nupkg)
  # Whoever adds a line to the set-up of an application has the application.
  host=
  if grep -q 'using Microsoft.Extensions.Hosting;' "$example"; then
    host='<PackageReference Include="Microsoft.Extensions.Hosting" Version="10.*" />'
  fi
  cat >"$name/Try.csproj" <<XML
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>net10.0</TargetFramework>
    <ImplicitUsings>enable</ImplicitUsings>
    <Nullable>enable</Nullable>
    <NuGetAudit>false</NuGetAudit>
  </PropertyGroup>
  <ItemGroup>
    <PackageReference Include="ActorDist.$library" Version="${version#ActorDist."$library".}" />
    $host
  </ItemGroup>
</Project>
XML
  dotnet run --project "$name"
done
if [[ " ${libraries[*]} " == *" Testbed "* ]]; then
  step "ActorDist.Templates"
  (cd "$sources" && dotnet pack src/ActorDist.Templates -c Release -v quiet -nologo -o "$feed")
  dotnet new install "$feed"/ActorDist.Templates.*.nupkg --debug:custom-hive "$work/hive" >/dev/null
  dotnet new actordist-testbed -o ClusterTests --debug:custom-hive "$work/hive" >/dev/null
  dotnet run --project ClusterTests
fi
step "the packages work"
