# Runs a script of this folder for the PowerShell wrappers. Older versions of PowerShell drop the quotes inside an argument.
#Requires -Version 7.3
param([string] $Name, [object[]] $Arguments)

$bash = 'bash'
if ($IsWindows) {
  # The bash on PATH may be that of WSL, which cannot use the .NET SDK of Windows.
  $bash = if (Get-Command git -ErrorAction Ignore) { Join-Path (git --exec-path) '../../../bin/bash.exe' }
  if (-not $bash -or -not (Test-Path -LiteralPath $bash)) {
    throw 'These scripts require the bash of Git for Windows. Install it with: winget install Git.Git'
  }
}

$words = foreach ($argument in @("$($PSScriptRoot.Replace('\', '/'))/$Name") + $Arguments) {
  if ($null -eq $argument) { continue }
  # PowerShell has parsed n1,n2 as an array, and 007 as a number. Its psobject still has the text as typed.
  $text = if ($argument -is [string]) { $argument } elseif ($argument -is [array]) { $argument -join ',' } else { $argument.psobject.ToString() }
  "'" + $text.Replace("'", "'\''") + "'"
}

# On a command line, a value such as * would be expanded to file names.
$env:BASH_WORDS = $words -join ' '
$start = 'eval "unset BASH_WORDS; exec bash $BASH_WORDS"'
try {
  if ($MyInvocation.ExpectingInput) { $input | & $bash -c $start } else { & $bash -c $start }
} finally {
  Remove-Item Env:BASH_WORDS
}
exit $LASTEXITCODE
