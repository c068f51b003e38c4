# Runs scripts/try-packages.sh from PowerShell, with the same arguments and exit code.
& "$PSScriptRoot/run-bash.ps1" try-packages.sh $args
exit $LASTEXITCODE
