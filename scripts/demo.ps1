# Runs scripts/demo.sh from PowerShell, with the same arguments and exit code.
& "$PSScriptRoot/run-bash.ps1" demo.sh $args
exit $LASTEXITCODE
