using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text;
using System.Threading.Channels;
using ActorDist.Lab.Maelstrom.Protocol;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Maelstrom.Nodes;

/// <summary>
/// A program under test, one start of it: reads messages on its standard input, and writes them to its standard output. It has a process group of its own,
/// so that what it starts itself is broken and ended with it.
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

    private NodeProcess(Process process, Action<string> read, Func<LineReader, Task> readErrors)
    {
        _process = process;
        _identity = ProcessIdentity.Of(process.Id);
        _reading = Task.WhenAll(ReadAsync(new LineReader(process.StandardOutput), read), readErrors(new LineReader(process.StandardError)));
        Ended = EndAsync();
        _ = WriteAsync();
    }

    /// <summary>Ends with the program, once all that it printed is read: its exit code.</summary>
    public Task<int> Ended { get; }

    /// <summary>Starts it.</summary>
    /// <param name="program">Its path.</param>
    /// <param name="arguments">Its arguments.</param>
    /// <param name="read">Receives each line of its standard output.</param>
    /// <param name="readErrors">Reads its standard error to the end.</param>
    public static NodeProcess Start(string program, IReadOnlyList<string> arguments, Action<string> read, Func<LineReader, Task> readErrors)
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

        // An executable of .NET looks for the runtime in the usual places only; this process knows where one really is.
        start.Environment.TryAdd("DOTNET_ROOT", Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../..")));
        return new NodeProcess(Process.Start(start)!, read, readErrors);
    }

    /// <summary>Gives it a message to read, some time.</summary>
    public void Write(Message message) => _input.Writer.TryWrite(message);

    /// <summary>SIGKILL to it and all that it started; waits until it is gone.</summary>
    public async Task KillAsync()
    {
        if (HasGroups)
            Send(Signal.Kill);
        else
            _process.Kill(entireProcessTree: true);
        await Ended.WaitAsync(SignalTimeout);
    }

    /// <summary>SIGSTOP: waits until it stands still. False where it has ended meanwhile.</summary>
    public Task<bool> PauseAsync(CancellationToken cancellation)
    {
        Send(Signal.Stop);
        return Polling.UntilAsync(() => _identity?.State is 'T', SignalTimeout, cancellation);
    }

    /// <summary>SIGCONT.</summary>
    public void Resume() => Send(Signal.Continue);

    /// <summary>To the whole group, where it has one.</summary>
    private void Send(Signal signal)
    {
        // It is no group yet in its first moment.
        if (_identity is { IsAlive: true } own && !(HasGroups && LinuxProcessTable.SendToGroup(own, signal)))
            own.Send(signal);
    }

    private static async Task ReadAsync(LineReader output, Action<string> read)
    {
        while (await output.ReadAsync() is { } line)
            read(line);
    }

    private async Task<int> EndAsync()
    {
        await _process.WaitForExitAsync();
        _input.Writer.TryComplete();

        // What it started may hold its output open.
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
            // It has closed its input or ended; whoever waits for its exit code learns of the latter.
        }
    }
}
