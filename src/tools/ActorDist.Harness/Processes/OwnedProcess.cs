using System.Diagnostics;
using ActorDist.Management.Files;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>
/// A cluster process with its own folder, which holds <c>pid</c>, <c>data</c> and <c>console.log</c>. Only the process recorded there is
/// ever signalled.
/// </summary>
internal abstract class OwnedProcess(string folder, string name)
{
    private static readonly TimeSpan SignalTimeout = TimeSpan.FromSeconds(10);

    private Func<int>? _exitCode;

    /// <summary>Lets a command end the process that it launched, even if the folder has been deleted since.</summary>
    private ProcessIdentity? _launched;

    public string Name => name;

    /// <summary>The file with the console output of all its starts.</summary>
    public string ConsoleLog => Path.Combine(folder, "console.log");

    /// <summary>Where it keeps its identity, its storage and its log.</summary>
    public string DataFolder => Path.Combine(folder, "data");

    /// <summary>The process that was started last, whether it still runs or not; null before the first start.</summary>
    public ProcessIdentity? Identity => ReadPidFile() ?? _launched;

    /// <summary>Whether it runs now.</summary>
    public NodeState State => Identity?.State switch
    {
        null => NodeState.Ended,
        'T' => NodeState.Paused,
        _ => NodeState.Running,
    };

    /// <summary>The exit code. Null if it is still running or another process started it.</summary>
    public int? ExitCode => State == NodeState.Ended ? _exitCode?.Invoke() : null;

    /// <summary>When it was started last.</summary>
    public DateTime LaunchedAtUtc => File.GetLastWriteTimeUtc(PidFile);

    protected string Folder => folder;

    private string PidFile => Path.Combine(folder, "pid");

    /// <summary>SIGKILL: waits until the process is gone.</summary>
    public async Task KillAsync(CancellationToken cancellation)
    {
        var process = Running();
        process.Send(Signal.Kill);
        await ExpectAsync(() => !process.IsAlive, "is still running after SIGKILL", SignalTimeout, cancellation);
    }

    /// <summary>Sends SIGTERM, then SIGKILL after the timeout. Returns false if it had to be killed.</summary>
    public async Task<bool> EndAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        if (Identity is not { IsAlive: true } process)
        {
            return true;
        }

        var isAsked = process.Send(Signal.Terminate);
        // A paused process handles SIGTERM only after it resumes.
        process.Send(Signal.Continue);
        if (isAsked ? await process.WaitEndedAsync(timeout, cancellation) : !process.IsAlive)
        {
            return true;
        }

        process.Send(Signal.Kill);
        await ExpectAsync(() => !process.IsAlive, "is still running after SIGKILL", SignalTimeout, cancellation);
        return false;
    }

    /// <summary>Sends SIGSTOP and waits until the process is paused.</summary>
    public async Task PauseAsync(CancellationToken cancellation)
    {
        Running().Send(Signal.Stop);
        await ExpectAsync(() => State == NodeState.Paused, "did not stop after SIGSTOP", SignalTimeout, cancellation);
    }

    /// <summary>Sends SIGCONT and waits until the process has resumed.</summary>
    public async Task ResumeAsync(CancellationToken cancellation)
    {
        var process = Running();
        if (State != NodeState.Paused)
        {
            throw new ClusterException($"{Name} is not paused.");
        }

        process.Send(Signal.Continue);
        await ExpectAsync(() => State != NodeState.Paused, "did not resume after SIGCONT", SignalTimeout, cancellation);
    }

    /// <summary>The last lines that it printed.</summary>
    public IReadOnlyList<string> LogTail(int lines) => LoggedProcess.Tail(ConsoleLog, lines);

    /// <summary>The executable of a project: built beside whichever project this code runs in, or installed as a command.</summary>
    protected static string FindExecutable(string project, string executable) => Installation.Current.Find(project, executable);

    /// <summary>Starts the process; does not wait for it to do anything.</summary>
    /// <param name="executable">The program.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="ports">Where it will listen.</param>
    /// <param name="through">An optional wrapper command that execs the program.</param>
    /// <param name="prepare">Sets its environment and working directory.</param>
    /// <exception cref="ClusterException">It runs already, a port is taken, or it was not built.</exception>
    protected void Launch(
        string executable,
        IEnumerable<string> arguments,
        IEnumerable<int> ports,
        IReadOnlyList<string>? through = null,
        Action<ProcessStartInfo>? prepare = null)
    {
        if (State != NodeState.Ended)
        {
            throw new ClusterException($"{Name} runs already (pid {Identity!.Value.Pid}).");
        }

        if (!File.Exists(executable))
        {
            throw new ClusterException(
                $"{Name} cannot start: {executable} does not exist and is not on PATH. {Installation.Current.NodeAdvice}");
        }

        FreePorts.Require(Name, ports);
        PrivatePath.CreateFolder(folder);
        string[] words = [.. through ?? [], executable, .. arguments];
        (_launched, _exitCode) = prepare is null
            ? ProcessTable.Current.Start(words[0], words[1..], ConsoleLog)
            : ProcessTable.Current.StartReal(words[0], words[1..], ConsoleLog, prepare);
        if (_launched is { } identity)
        {
            AtomicFile.WriteAllText(PidFile, identity.ToString());
        }
    }

    /// <summary>The running process.</summary>
    /// <exception cref="ClusterException">It is not running.</exception>
    protected ProcessIdentity Running() =>
        State != NodeState.Ended && Identity is { } identity
            ? identity
            : throw new ClusterException($"{Name} does not run. Start it with: cluster.sh start {Name}");

    /// <summary>Waits for a signal to take effect.</summary>
    /// <exception cref="ClusterException">The wait timed out.</exception>
    protected async Task ExpectAsync(Func<bool> condition, string otherwise, TimeSpan timeout, CancellationToken cancellation)
    {
        if (!await Polling.UntilAsync(condition, timeout, cancellation))
        {
            throw new ClusterException($"{Name} {otherwise} ({timeout.TotalSeconds:0} s). Its log: {ConsoleLog}");
        }
    }

    private ProcessIdentity? ReadPidFile()
    {
        try
        {
            // A power failure can leave an empty file.
            var text = File.Exists(PidFile) ? File.ReadAllText(PidFile) : "";
            return text.Length > 0 ? ProcessIdentity.Parse(text) : null;
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            // The folder is being deleted.
            return null;
        }
    }
}
