# Runs scripts/lab.sh from PowerShell, with the same arguments and exit code.
. "$PSScriptRoot/find-bash.ps1"
& $bash "$scripts/lab.sh" @args
exit $LASTEXITCODE
