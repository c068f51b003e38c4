using System.Diagnostics;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults;
using ActorDist.Testbed.Processes;

namespace ActorDist.Testbed;

/// <summary>A node that is a process of its own: it can be killed and paused as in earnest.</summary>
public sealed class ProcessNode : TestedNode
{
    private const int LinesShown = 20;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly TestLine _line;
    private readonly string _program;
    private readonly Func<ProcessNode, IEnumerable<string>> _arguments;
    private Process? _process;
    private bool _isPaused;

    internal ProcessNode(TestedCluster cluster, string name, string folder, TestLine line, string program, Func<ProcessNode, IEnumerable<string>> arguments)
        : base(cluster, name, folder) => (_line, _program, _arguments) = (line, program, arguments);

    /// <summary>What it prints, through all its starts.</summary>
    public string LogFile => Path.Combine(Folder, "output.log");

    /// <inheritdoc/>
    public override bool IsThere => _process is { HasExited: false };

    /// <inheritdoc/>
    public override long Lost => Seen.Sum(seen => seen.Dropped);

    internal override IEnumerable<LineSeen> Seen => _line.SeenBy(Name);

    internal override async Task StartAsync(CancellationToken cancellation)
    {
        string[] words = [.. Path.GetExtension(_program) is ".dll" ? ["dotnet", _program] : (string[])[_program], .. _arguments(this)];
        var start = new ProcessStartInfo(words[0], words[1..]) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true, WorkingDirectory = Folder };
        start.Environment[TestedProcess.Variable] = _line.Invite(Name);
        var listening = _line.ListeningAsync(Name);
        var process = _process = Process.Start(start)!;
        _isPaused = false;
        var log = TextWriter.Synchronized(new StreamWriter(LogFile, append: true) { AutoFlush = true });
        _ = Task.WhenAll(KeepAsync(process.StandardOutput, log), KeepAsync(process.StandardError, log)).ContinueWith(_ => log.Dispose(), TaskScheduler.Default);
        var ended = process.WaitForExitAsync(CancellationToken.None);
        if (await Task.WhenAny(listening, ended, Task.Delay(Patience, cancellation)) != listening)
        {
            cancellation.ThrowIfCancellationRequested();
            var why = process.HasExited
                ? $"ended with exit code {process.ExitCode}"
                : $"did not start listening within {Patience.TotalSeconds:0} s. Call .AddFaults() after .WithRemoting in its set-up";
            await KillAsync();
            throw new InvalidOperationException(
                $"{Name} {why}. Its last output:\n{string.Join('\n', File.ReadLines(LogFile).TakeLast(LinesShown))}");
        }

        Address = await listening;
        _ = ended.ContinueWith(_ => Cluster.OnStopped(this), TaskScheduler.Default);
    }

    internal override async Task KillAsync()
    {
        if (_process is not { } process)
            return;
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        _line.Forget(Name);
    }

    internal override async Task PauseAsync()
    {
        Send(Signal.Stop);
        _isPaused = true;
        while (IsThere && ProcStat.Read(_process!.Id) is { State: not 'T' })
            await Task.Delay(1);
    }

    internal override Task ResumeAsync()
    {
        Send(Signal.Continue);
        if (_isPaused)
            Cluster.Faults.Recovered();
        _isPaused = false;
        return Task.CompletedTask;
    }

    /// <summary>A node that stands still hears of it when it goes on.</summary>
    internal override Task ApplyAsync(IReadOnlyList<LinkFault> links) => IsThere ? _line.OrderAsync(Name, links, isAwaited: !_isPaused) : Task.CompletedTask;

    private static async Task KeepAsync(StreamReader from, TextWriter log)
    {
        while (await from.ReadLineAsync() is { } line)
            await log.WriteLineAsync(line);
    }

    private void Send(Signal signal)
    {
        if (IsThere)
            Signals.Send(_process!.Id, signal);
    }
}
