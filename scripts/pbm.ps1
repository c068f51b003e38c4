# Runs scripts/pbm from PowerShell, with the same arguments and exit code.
. "$PSScriptRoot/find-bash.ps1"
if ($MyInvocation.ExpectingInput) { $input | & $bash "$scripts/pbm" @args } else { & $bash "$scripts/pbm" @args }
exit $LASTEXITCODE
