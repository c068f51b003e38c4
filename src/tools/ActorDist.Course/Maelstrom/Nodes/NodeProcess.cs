using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading.Channels;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>
/// One run of the program under test, which exchanges messages over standard input and output. It has its own process group, so signals
/// also reach its children.
/// </summary>
internal sealed class NodeProcess : INodeProcess
{
    private const string SessionTool = "/usr/bin/setsid";
    private static readonly bool HasGroups = ProcessTable.Current is LinuxProcessTable && File.Exists(SessionTool);
    private static readonly TimeSpan SignalTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(1);

    private readonly Process _process;
    private readonly ProcessIdentity? _identity;
    private readonly Channel<Message> _input = Channel.CreateUnbounded<Message>(new UnboundedChannelOptions { SingleReader = true });
    private readonly Task _reading;

    private NodeProcess(Process process, Action<string> read, Func<TextReader, Task> readErrors)
    {
        _process = process;
        _identity = ProcessIdentity.Of(process.Id);
        _reading = Task.WhenAll(ReadAsync(process.StandardOutput, read), readErrors(process.StandardError));
        Ended = EndAsync();
        _ = WriteAsync();
    }

    /// <summary>Completes with the exit code after the output has been read.</summary>
    public Task<int> Ended { get; }

    /// <summary>Starts the program.</summary>
    /// <param name="program">Its path.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="read">Receives each line of its standard output.</param>
    /// <param name="readErrors">Reads its standard error to the end.</param>
    public static NodeProcess Start(string program, IReadOnlyList<string> arguments, Action<string> read, Func<TextReader, Task> readErrors)
    {
        string[] words = [.. HasGroups ? [SessionTool] : Array.Empty<string>(), program, .. arguments];
        var start = new ProcessStartInfo(words[0], words[1..])
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        };

        // A .NET executable searches only the default runtime locations, so point it at this process's runtime.
        start.Environment.TryAdd("DOTNET_ROOT", Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../..")));
        return new NodeProcess(Process.Start(start)!, read, readErrors);
    }

    /// <summary>Queues a message for the program's input.</summary>
    public void Write(Message message) => _input.Writer.TryWrite(message);

    /// <summary>Sends SIGKILL to the program and its children, and waits for its exit.</summary>
    public async Task KillAsync()
    {
        if (HasGroups)
            Send(Signal.Kill);
        else
            _process.Kill(entireProcessTree: true);
        await Ended.WaitAsync(SignalTimeout);
    }

    /// <summary>Sends SIGSTOP and waits until the process is paused. Returns false if it has exited.</summary>
    public Task<bool> PauseAsync(CancellationToken cancellation)
    {
        Send(Signal.Stop);
        return Polling.UntilAsync(() => _identity?.State is 'T', SignalTimeout, cancellation);
    }

    /// <summary>SIGCONT.</summary>
    public void Resume() => Send(Signal.Continue);

    /// <summary>Signals the process group, or the process alone if it has none.</summary>
    private void Send(Signal signal)
    {
        // Fall back to the process if signalling the group fails, because the group does not exist until setsid has run.
        if (_identity is { IsAlive: true } own && !(HasGroups && LinuxProcessTable.SendToGroup(own, signal)))
            own.Send(signal);
    }

    private static async Task ReadAsync(StreamReader output, Action<string> read)
    {
        while (await output.ReadLineAsync() is { } line)
            read(line);
    }

    private async Task<int> EndAsync()
    {
        await _process.WaitForExitAsync();
        _input.Writer.TryComplete();

        // Bound the wait, because a child process may keep the output open.
        await Task.WhenAny(_reading, Task.Delay(LastWords));
        return _process.ExitCode;
    }

    private async Task WriteAsync()
    {
        try
        {
            await foreach (var message in _input.Reader.ReadAllAsync())
            {
                await _process.StandardInput.WriteAsync(message.ToLine() + "\n");
                await _process.StandardInput.FlushAsync();
            }
        }
        catch (IOException)
        {
            // The program closed its input or exited. An exit is reported through Ended.
        }
    }
}
