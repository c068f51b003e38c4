# Runs scripts/pbm from PowerShell, with the same arguments and exit code.
#Requires -Version 7.3
$ErrorActionPreference = 'Stop'
$run = "$PSScriptRoot/run-bash.ps1"
if ($MyInvocation.ExpectingInput) { $input | & $run pbm $args } else { & $run pbm $args }
exit $LASTEXITCODE
