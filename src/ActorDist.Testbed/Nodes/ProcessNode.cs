using System.Diagnostics;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Management.Problems;
using ActorDist.Testbed.Nodes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed;

/// <summary>A node in its own process, which can be killed and paused with real signals.</summary>
public sealed class ProcessNode : TestedNode
{
    private const int LinesShown = 20;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    /// <summary>
    /// Limits the wait for the remaining output, because a child of the process may keep it open after the process has exited.
    /// </summary>
    private static readonly TimeSpan OutputTimeout = TimeSpan.FromSeconds(5);

    private readonly TestLine _line;
    private readonly ProcessOptions _options;
    private Process? _process;
    private ProcessIdentity? _identity;
    private Task _logged = Task.CompletedTask;
    private bool _isPaused;

    internal ProcessNode(TestedCluster cluster, string name, string folder, TestLine line, ProcessOptions options, string logs)
        : base(cluster, name, folder) => (_line, _options, LogFile) = (line, options, Path.Combine(logs, $"{name}.log"));

    /// <summary>The output of all its starts. The file is below <see cref="ProcessOptions.LogFolder"/> and outlives the cluster.</summary>
    public string LogFile { get; }

    /// <inheritdoc/>
    public override bool IsThere => _process is { HasExited: false };

    /// <inheritdoc/>
    public override long Lost => Seen.Sum(seen => seen.Dropped);

    internal override IEnumerable<LineSeen> Seen => _line.SeenBy(Name);

    internal override bool IsPaused => _isPaused;

    internal override async Task StartAsync(CancellationToken cancellation)
    {
        var started = _line.StartedAsync(Name);
        (var process, _logged) = LoggedProcess.Start(Prepare(), LogFile);
        (_process, _identity, _isPaused) = (process, ProcessIdentity.Of(process.Id), false);
        var ended = process.WaitForExitAsync(CancellationToken.None);
        // Extend the timeout per node, because this node's start-up code may wait for all those that start after it.
        var timeout = Patience + (TimeSpan.FromSeconds(10) * (Cluster.Nodes.Count - 1));
        if (await Task.WhenAny(started, ended, Task.Delay(timeout, cancellation)) != started)
        {
            var why = process.HasExited ? $"ended with exit code {process.ExitCode}"
                : Address is null ? $"did not start listening within {timeout.TotalSeconds:0} s. {SetupAdvice}"
                : $"did not finish starting within {timeout.TotalSeconds:0} s";
            await KillAsync();
            cancellation.ThrowIfCancellationRequested();
            throw new InvalidOperationException(
                $"{Name} {why}. Its log is {LogFile} and ends with:\n{string.Join('\n', LoggedProcess.Tail(LogFile, LinesShown))}");
        }

        _ = ended.ContinueWith(_ => Cluster.OnStopped(this), TaskScheduler.Default);
    }

    internal override async Task KillAsync()
    {
        if (_process is not { } process)
            return;
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        await Task.WhenAny(_logged, Task.Delay(OutputTimeout));
        _line.Forget(Name);
    }

    internal override async Task StopAsync(CancellationToken cancellation)
    {
        if (_isPaused)
            throw new InvalidOperationException($"{Name} is paused and cannot shut down. Resume it first, or kill it.");
        if (_identity is { } process && !process.Send(Signal.Terminate) && process.IsAlive)
            throw new InvalidOperationException($"{Name} cannot shut down, because Ctrl+Break requires a console. Run the test in one, or kill the node.");
        if (!await Polling.UntilAsync(() => !IsThere, Patience, cancellation))
            throw new TimeoutException($"{Name} did not shut down within {Patience.TotalSeconds:0} s. Its log is {LogFile}.");
    }

    internal override async Task<MemberView?> MembersAsync() => (await StatusAsync())?.Members;

    internal override async Task<IReadOnlyList<string>?> ProblemsAsync()
    {
        try
        {
            return (await StatusAsync())?.Problems;
        }
        catch (TimeoutException)
        {
            return null;
        }
    }

    internal override async Task PauseAsync()
    {
        _identity?.Send(Signal.Stop);
        _isPaused = true;
        if (!await Polling.UntilAsync(() => _identity?.State is null or 'T', Patience, CancellationToken.None))
            throw new TimeoutException($"{Name} did not pause within {Patience.TotalSeconds:0} s.");
    }

    internal override Task ResumeAsync()
    {
        if (_isPaused)
        {
            _identity?.Send(Signal.Continue);
            Cluster.Faults.Recovered();
        }

        _isPaused = false;
        return Task.CompletedTask;
    }

    /// <summary>A paused node applies the rules when it resumes, so this does not wait for it.</summary>
    internal override Task ApplyAsync(IReadOnlyList<LinkFault> links) => IsThere ? _line.OrderAsync(Name, links, isAwaited: !_isPaused) : Task.CompletedTask;

    private Task<LineReport?> StatusAsync() => _line.OrderAsync(Name, [], isAwaited: !_isPaused, asksForMembers: true);

    private ProcessStartInfo Prepare()
    {
        var program = _options.Program;
        if (File.Exists(program))
        {
            program = Path.GetFullPath(program);
            CopySettings(Path.GetDirectoryName(program)!);
        }

        string[] words = [.. Path.GetExtension(program) is ".dll" ? ["dotnet", program] : (string[])[program], .. _options.Arguments(this)];
        var start = new ProcessStartInfo(words[0], words[1..]) { UseShellExecute = false, WorkingDirectory = Folder };
        _options.Environment?.Invoke(this, start.Environment);
        start.Environment[TestedProcess.Variable] = _line.Invite(Name);
        start.Environment[ProblemSource.Variable] = typeof(ProblemWatch).Assembly.Location;
        Directory.CreateDirectory(Path.GetDirectoryName(LogFile)!);
        return start;
    }

    private void CopySettings(string source)
    {
        foreach (var file in _options.Files.SelectMany(pattern => Directory.EnumerateFiles(source, pattern)))
        {
            var copy = new FileInfo(Path.Combine(Folder, Path.GetRelativePath(source, file)));
            copy.Directory!.Create();
            if (!copy.Exists)
                File.Copy(file, copy.FullName);
        }
    }
}
