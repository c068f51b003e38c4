#!/usr/bin/env bash
# Uses the packages in projects with other versions than this repository's: the dashboard and a console worker on .NET 8 and the
# registers, each with its oldest supported Akka.NET, and examples/simulation from xunit 2, xunit.v3 3 and NUnit. It also restores the
# test template under central package management. It requires Linux x64 or Arm64.
#   try-existing-projects.sh FEED   the folder that try-packages.sh --pack-only FEED has filled
set -euo pipefail
if [[ $# != 1 || ! -d $1 ]]; then
  sed -n '2,/^set /{s/^# \{0,1\}//p;}' "${BASH_SOURCE[0]}"
  [[ ${1:-} == --help ]] && exit 0 || exit 2
fi
feed=$(cd "$1" && pwd)
examples=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../examples" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
# Packages of an earlier try may have the same version, so the user's cache is not used.
export NUGET_PACKAGES=$work/packages TMPDIR=$work

# project NAME FRAMEWORK PACKAGE/VERSION...
projects=''
project() {
  local name=$1 framework=$2 package references=''
  for package in "${@:3}"; do
    references+="<PackageReference Include=\"${package%/*}\" Version=\"${package#*/}\" />"
  done
  mkdir "$name"
  projects+="<Project Path=\"$name/$name.csproj\" />"
  cat >"$name/$name.csproj" <<XML
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType>
    <TargetFramework>$framework</TargetFramework>
    <SelfContained Condition="'$framework' == 'net8.0'">true</SelfContained>
    <ImplicitUsings>enable</ImplicitUsings>
    <InvariantGlobalization>true</InvariantGlobalization>
    <NuGetAudit>false</NuGetAudit>
    <NoWarn>NU1603</NoWarn>
    <RestoreAdditionalProjectSources>$feed</RestoreAdditionalProjectSources>
  </PropertyGroup>
  <ItemGroup>$references</ItemGroup>
</Project>
XML
}

sdk=Microsoft.NET.Test.Sdk/18.12.0
project Dashboard net8.0 'ActorDist.Dashboard/0.*' 'Akka.Hosting/[1.5.71]' 'Akka/[1.5.71]'
project Worker net8.0 'ActorDist.Management/0.*' 'Akka.Hosting/[1.5.71]' 'Akka/[1.5.71]' 'Microsoft.Extensions.Hosting/10.*'
project Registers net10.0 'ActorDist.Cluster/0.*' 'Akka.Cluster.Hosting/[1.5.73]' 'Akka/[1.5.73]' 'Microsoft.Extensions.Hosting/10.*'
project WithXunit2 net10.0 'ActorDist.Testbed.Simulation/0.*' $sdk xunit/2.9.3 xunit.runner.visualstudio/3.1.5
project WithXunit3 net10.0 'ActorDist.Testbed.Simulation/0.*' $sdk xunit.v3/3.2.2 xunit.runner.visualstudio/3.1.5
project WithNUnit net10.0 'ActorDist.Simulation/0.*' $sdk NUnit/4.6.1 NUnit3TestAdapter/6.3.1
cp "$examples/../tests/existing-projects/Dashboard.cs" Dashboard
cp "$examples/worker/Program.cs" Worker
cp "$examples/parts/registers.cs" Registers
cp "$examples"/simulation/{Ledger*,Xunit*}.cs WithXunit2
cp "$examples"/simulation/{Ledger*,Xunit*}.cs WithXunit3
cp "$examples"/simulation/{Ledger*,NUnit*}.cs WithNUnit
echo "<Solution>$projects</Solution>" >all.slnx
dotnet build all.slnx -v quiet -nologo -nodeReuse:false -p:RunAnalyzers=false

dashboard=(Dashboard/bin/Debug/net8.0/*/Dashboard)
"${dashboard[0]}"
worker=(Worker/bin/Debug/net8.0/*/Worker)
"${worker[0]}"
if grep AspNetCore "${worker[0]}.runtimeconfig.json"; then
  echo "The worker requires the ASP.NET Core runtime." >&2
  exit 1
fi
mkdir Central
echo '<Project><PropertyGroup><ManagePackageVersionsCentrally>true</ManagePackageVersionsCentrally></PropertyGroup></Project>' \
  >Central/Directory.Packages.props
cp -r "$examples/../src/ActorDist.Templates/content/testbed" Central
dotnet restore Central/testbed -v quiet -p:RestoreAdditionalProjectSources="$feed" -p:NuGetAudit=false
dotnet Registers/bin/Debug/net10.0/Registers.dll
for tests in With*; do
  touch before
  dotnet test "$tests/bin/Debug/net10.0/$tests.dll" --nologo -- RunConfiguration.TreatNoTestsAsError=true
  # NUnit's adapter keeps its own random seed there.
  if find "$tests/bin" -type f -newer before ! -name 'nunit_random_seed.tmp' | grep .; then
    echo "The simulation wrote these files to the build output." >&2
    exit 1
  fi
done
echo "the packages work in existing projects"
