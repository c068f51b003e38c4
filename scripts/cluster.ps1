# Runs scripts/cluster.sh from PowerShell, with the same arguments and exit code.
. "$PSScriptRoot/find-bash.ps1"
& $bash "$scripts/cluster.sh" @args
exit $LASTEXITCODE
