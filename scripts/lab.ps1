# Runs scripts/lab.sh from PowerShell, with the same arguments and exit code.
& "$PSScriptRoot/run-bash.ps1" lab.sh $args
exit $LASTEXITCODE
