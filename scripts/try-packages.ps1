# Runs scripts/try-packages.sh from PowerShell, with the same arguments and exit code.
#Requires -Version 7.3
$ErrorActionPreference = 'Stop'
& "$PSScriptRoot/run-bash.ps1" try-packages.sh $args
exit $LASTEXITCODE
