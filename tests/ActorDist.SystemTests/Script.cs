using System.Collections.Concurrent;
using System.Diagnostics;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Runs a script of the repository as a person would, and collects what it prints.</summary>
internal sealed class Script : IDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);

    /// <summary>The root of the repository.</summary>
    public static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));

    private static readonly Dictionary<string, string?> Nothing = [];

    private readonly ConcurrentQueue<string> _printed = new();
    private readonly Process _process;
    private readonly Task<string> _output;
    private readonly Task<string> _error;

    private Script(Process process)
    {
        _process = process;
        _output = ReadOutputAsync(process.StandardOutput);
        _error = process.StandardError.ReadToEndAsync();
    }

    /// <summary>The script's process, which may since have executed another program.</summary>
    public ProcessIdentity Identity => ProcessIdentity.Of(_process.Id) ?? throw new InvalidOperationException("The script has ended.");

    /// <summary>Whether it has ended.</summary>
    public bool HasEnded => _process.HasExited;

    public string OutputSoFar => string.Concat(_printed);

    /// <summary>Starts a script.</summary>
    /// <param name="name">Its path in the repository.</param>
    /// <param name="home">The folder for its cluster and its output files.</param>
    /// <param name="arguments">Its arguments.</param>
    public static Script Start(string name, string home, params string[] arguments) => Start(name, home, Nothing, arguments);

    /// <summary>Starts a script with additional environment variables.</summary>
    /// <param name="name">Its path in the repository.</param>
    /// <param name="home">The folder for its cluster and its output files.</param>
    /// <param name="environment">Variables in addition to those of this process.</param>
    /// <param name="arguments">Its arguments.</param>
    public static Script Start(string name, string home, IReadOnlyDictionary<string, string?> environment, params string[] arguments) =>
        Launch(name, home, workingDirectory: "", environment, arguments);

    /// <summary>Starts a script that writes to its working directory, which is <paramref name="home"/>.</summary>
    public static Script StartInHome(string name, string home, params string[] arguments) => Launch(name, home, home, Nothing, arguments);

    private static Script Launch(
        string name, string home, string workingDirectory, IReadOnlyDictionary<string, string?> environment, string[] arguments)
    {
        var start = new ProcessStartInfo(ProgramFor(name), arguments)
        {
            UseShellExecute = false,
            WorkingDirectory = workingDirectory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["ACTORDIST_HOME"] = home, ["TMPDIR"] = home },
        };
        foreach (var (variable, value) in environment)
            start.Environment[variable] = value;
        return new Script(Process.Start(start)!);
    }

    /// <summary>Runs a script to completion.</summary>
    public static Task<Result> RunAsync(string name, string home, params string[] arguments) => RunAsync(name, home, Nothing, arguments);

    /// <summary>Runs a script to completion, with additional environment variables.</summary>
    public static async Task<Result> RunAsync(
        string name, string home, IReadOnlyDictionary<string, string?> environment, params string[] arguments)
    {
        using var script = Start(name, home, environment, arguments);
        return await script.EndAsync();
    }

    /// <summary>Waits until the script exits.</summary>
    /// <param name="within">The timeout. The default is three minutes.</param>
    public async Task<Result> EndAsync(TimeSpan? within = null)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(within ?? Deadline);
        await _process.WaitForExitAsync(bound.Token);
        return new Result(_process.ExitCode, WithUnixLines(await _output), WithUnixLines(await _error));

        static string WithUnixLines(string text) => text.Replace(Environment.NewLine, "\n", StringComparison.Ordinal);
    }

    /// <inheritdoc />
    public void Dispose()
    {
        // The script is still running only if the test gave up on it. Kill just this process: the test stops the nodes through their
        // home folder.
        if (!_process.HasExited)
        {
            _process.Kill();
        }

        _process.Dispose();
    }

    private async Task<string> ReadOutputAsync(StreamReader output)
    {
        var buffer = new char[4096];
        while (await output.ReadAsync(buffer.AsMemory(), CancellationToken.None) is > 0 and var count)
            _printed.Enqueue(new string(buffer, 0, count));
        return OutputSoFar;
    }

    /// <summary>Windows runs no shell scripts. It starts pbm directly, and skips a test of any other script.</summary>
    private static string ProgramFor(string name)
    {
        if (OperatingSystem.IsWindows() && name is "scripts/pbm")
            return Installation.Current.Find("ActorDist.Pbm", "pbm");

        var path = Path.Combine(Root, name);
        return Path.GetExtension(path) is ".exe" ? path : Posix.Program(path);
    }

    /// <summary>A script's exit code and output.</summary>
    public sealed record Result(int ExitCode, string Output, string Error)
    {
        /// <summary>The last line of its output.</summary>
        public string LastLine => Output.TrimEnd().Split('\n')[^1];
    }
}
