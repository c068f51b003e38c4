# Runs scripts/demo.sh from PowerShell, with the same arguments and exit code.
. "$PSScriptRoot/find-bash.ps1"
& $bash "$scripts/demo.sh" @args
exit $LASTEXITCODE
