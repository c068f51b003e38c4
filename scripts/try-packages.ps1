# Runs scripts/try-packages.sh from PowerShell, with the same arguments and exit code.
. "$PSScriptRoot/find-bash.ps1"
& $bash "$scripts/try-packages.sh" @args
exit $LASTEXITCODE
