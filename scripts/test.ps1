# Runs scripts/test.sh from PowerShell, with the same arguments and exit code.
& "$PSScriptRoot/run-bash.ps1" test.sh $args
exit $LASTEXITCODE
