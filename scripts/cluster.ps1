# Runs scripts/cluster.sh from PowerShell, with the same arguments and exit code.
& "$PSScriptRoot/run-bash.ps1" cluster.sh $args
exit $LASTEXITCODE
