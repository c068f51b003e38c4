using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>One process of ActorDist.Coordination.Shop, which runs one command at a time.</summary>
internal sealed class ShopProcess : IDisposable
{
    private const string Project = "ActorDist.Coordination.Shop";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2);
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false);

    private readonly ConcurrentQueue<string?> _log = new();
    private readonly Process _process;
    private readonly string _name;

    /// <param name="program">The executable, without the extension .dll.</param>
    /// <param name="name">The node's name.</param>
    /// <param name="folder">Its data folder.</param>
    /// <param name="port">Its port.</param>
    /// <param name="seeds">The ports of all members.</param>
    public ShopProcess(string program, string name, string folder, int port, IEnumerable<int> seeds)
    {
        _name = name;
        string[] arguments = [$"{program}.dll", name, folder, $"{port}", .. seeds.Select(seed => $"{seed}")];
        _process = Process.Start(new ProcessStartInfo("dotnet", arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = Utf8,
            StandardOutputEncoding = Utf8,
        })!;
        _process.ErrorDataReceived += (_, line) => _log.Enqueue(line.Data);
        _process.BeginErrorReadLine();
    }

    /// <summary>The program with today's libraries.</summary>
    public static string Current => Path.GetFullPath(
        Path.Combine(AppContext.BaseDirectory, "../..", Project, new DirectoryInfo(AppContext.BaseDirectory).Name, Project));

    private string LogTail => string.Join('\n', _log.TakeLast(30));

    /// <summary>Repeats a command until it has an answer, as a client does after an unknown outcome.</summary>
    public async Task<string> AskAsync(string command)
    {
        var answer = "";
        await Eventually.HoldsAsync(
            async () =>
            {
                await _process.StandardInput.WriteLineAsync(command);
                var line = await _process.StandardOutput.ReadLineAsync().WaitAsync(Timeout);
                answer = line ?? throw new InvalidOperationException($"{_name} has ended:\n{LogTail}");
                return !answer.StartsWith("error", StringComparison.Ordinal);
            },
            () => $"{_name} answers '{command}'; {answer}\n{LogTail}");
        return answer;
    }

    public async Task StopAsync()
    {
        _process.StandardInput.Close();
        await _process.WaitForExitAsync().WaitAsync(Timeout);
        Assert.True(_process.ExitCode == 0, $"{_name} ended with exit code {_process.ExitCode}:\n{LogTail}");
    }

    public void Dispose()
    {
        _process.Kill();
        _process.WaitForExit(Timeout);
        _process.Dispose();
    }
}
