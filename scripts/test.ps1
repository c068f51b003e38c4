# Runs scripts/test.sh from PowerShell, with the same arguments and exit code.
. "$PSScriptRoot/find-bash.ps1"
& $bash "$scripts/test.sh" @args
exit $LASTEXITCODE
