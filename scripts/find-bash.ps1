# Sets $bash and $scripts for the PowerShell wrappers. Older versions of PowerShell drop the quotes inside an argument.
#Requires -Version 7.3
$scripts = $PSScriptRoot.Replace('\', '/')
$bash = 'bash'
if ($IsWindows) {
  # The bash on PATH may be that of WSL, which cannot use the .NET SDK of Windows.
  $bash = if (Get-Command git -ErrorAction Ignore) { Join-Path (git --exec-path) '../../../bin/bash.exe' }
  if (-not $bash -or -not (Test-Path -LiteralPath $bash)) {
    throw 'These scripts require the bash of Git for Windows. Install it with: winget install Git.Git'
  }
}
