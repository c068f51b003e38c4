using System.Globalization;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;

namespace ActorDist.SystemTests.Doors;

/// <summary>Speaks the command protocol to a node, so that hundreds of commands need no process each.</summary>
internal sealed class PbmSocket : IDisposable
{
    private readonly TcpClient _tcp = new();
    private StreamReader _reader = null!;
    private long _lastId;

    /// <summary>The palettes that the node offers.</summary>
    public JsonElement Palettes { get; private set; }

    /// <summary>The final frame of the last command.</summary>
    public JsonElement LastFrame { get; private set; }

    public static async Task<PbmSocket> ConnectAsync(int port, CancellationToken cancellation)
    {
        var socket = new PbmSocket();
        await socket._tcp.ConnectAsync("127.0.0.1", port, cancellation);
        socket._reader = new StreamReader(socket._tcp.GetStream(), Encoding.UTF8);
        await socket.SendAsync("""{"type":"hello","protocol":1}""", cancellation);
        socket.Palettes = (await socket.ReadAsync(cancellation)).GetProperty("palettes");
        return socket;
    }

    /// <summary>Runs a command; a stream is cancelled after its first row.</summary>
    public async Task<(string Text, bool IsUsage)> RunAsync(IEnumerable<string> words, bool isStreaming, CancellationToken cancellation)
    {
        var id = ++_lastId;
        await SendAsync($$"""{"type":"run","id":{{id}},"words":{{JsonSerializer.Serialize(words)}}}""", cancellation);
        var (text, isUsage, isCancelled) = (new StringBuilder(), false, false);
        while (true)
        {
            var frame = await ReadAsync(cancellation).WaitAsync(RealCluster.Deadline, cancellation);
            if (!frame.TryGetProperty("id", out var of) || of.GetInt64() != id)
                continue;
            LastFrame = frame;
            if (!isCancelled)
                text.Append(frame.GetProperty("msg").GetString()).Append(frame.GetProperty("error").GetBoolean() ? " (failed)" : "");
            isUsage |= frame.TryGetProperty("usage", out var usage) && usage.GetBoolean();
            if (frame.GetProperty("final").GetBoolean())
                return (text.ToString(), isUsage);
            if (isStreaming && text.Length > 0 && !isCancelled)
            {
                isCancelled = true;
                await SendAsync(string.Create(CultureInfo.InvariantCulture, $$"""{"type":"cancel","id":{{id}}}"""), cancellation);
            }
        }
    }

    public void Dispose()
    {
        _reader.Dispose();
        _tcp.Dispose();
    }

    private async Task SendAsync(string line, CancellationToken cancellation) =>
        await _tcp.GetStream().WriteAsync(Encoding.UTF8.GetBytes($"{line}\n"), cancellation);

    private async Task<JsonElement> ReadAsync(CancellationToken cancellation) =>
        JsonElement.Parse(await _reader.ReadLineAsync(cancellation) ?? throw new IOException("the node closed the connection"));
}
