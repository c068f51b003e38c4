using System.Net.Sockets;
using System.Text.Json;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Commands;
using Akka.Actor;
using static ActorDist.Management.Pbm.CommandFrames;

namespace ActorDist.Management.Pbm;

/// <summary>Handles one pbm connection, from handshake to disconnect.</summary>
internal sealed class ClientConversation(ClientConnection connection, ListenerSettings options, PbmListenerIdentity identity)
{
    private const string Revoked = "the token was revoked; reconnect with a current token";
    private const string Left = "the client left";

    private readonly LineReader _reader = new(connection.Input);
    private readonly ClientOutbox _outbox = new(connection, options, identity.Outage);
    private string? _token;
    private int _maxLineBytes = options.MaxHelloBytes;

    /// <summary>Serves the client until either side ends it.</summary>
    /// <returns>Why it ended, for the log.</returns>
    public async Task<string> RunAsync(Func<Task<IActorRef>> host)
    {
        using var revoked = new CancellationTokenSource();
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(
            connection.Closed, connection.Stopping, _outbox.Ended, revoked.Token);
        var writing = _outbox.RunAsync();
        IActorRef? session = null;
        string reason;
        try
        {
            reason = await GreetAsync(ending.Token);
            if (reason.Length == 0)
            {
                var opened = await (await host()).Ask<CommandHostProtocol.Connected>(
                    new CommandHostProtocol.Connect(connection.Client, _outbox), options.HelloTimeout, ending.Token);
                session = opened.Session;
                _outbox.Send(Hello(opened.Palettes));
                await using var watch = options.OnRevoked(_token, revoked.Cancel);
                reason = await ServeAsync(session, ending.Token);
            }
        }
        catch (OperationCanceledException) when (revoked.IsCancellationRequested)
        {
            reason = Fatal(Revoked);
        }
        catch (OperationCanceledException) when (ending.IsCancellationRequested)
        {
            // Treat a closed connection as the client leaving. Kestrel may signal it before the reader sees the end of the input.
            reason = connection.Stopping.IsCancellationRequested ? "the node is stopping"
                : connection.Closed.IsCancellationRequested ? Left : "the connection was closed";
        }
        catch (IOException reset) when (reset.InnerException is SocketException)
        {
            reason = Left;
        }
        catch (AskTimeoutException)
        {
            reason = Fatal("the node's command host does not answer");
        }
        catch (IOException broken)
        {
            reason = broken.Message;
        }
        finally
        {
            session?.Tell(CommandHostProtocol.Disconnect.Instance);
            _outbox.Complete();
        }

        await writing;
        return _outbox.Failure ?? reason;
    }

    /// <summary>Rejects the client with one error frame.</summary>
    public async Task<string> RefuseAsync(string why)
    {
        var writing = _outbox.RunAsync();
        var reason = Fatal(why);
        _outbox.Complete();
        await writing;
        return reason;
    }

    // Validates the handshake. Returns an empty string on success, or else the reason.
    private async Task<string> GreetAsync(CancellationToken ending)
    {
        var (line, silent) = await ReadAsync(options.HelloTimeout, ending);
        if (silent)
            return Fatal($"no hello within {options.HelloTimeout.TotalSeconds:0.#} s");
        if (line is null)
            return "left before hello";
        if (!TryParse(line, out var frame, out var error))
            return Fatal(error);
        if (frame is not { Type: "hello" })
            return Fatal("the first frame must be {\"type\":\"hello\",\"protocol\":1}");
        if (frame.Protocol != CommandFrames.Protocol)
            return Fatal($"this node speaks command protocol {CommandFrames.Protocol}, the client {frame.Protocol?.ToString() ?? "none"}");
        _token = frame.Token;
        return options.AcceptsToken(frame.Token) ? "" : Fatal("the token is missing or wrong; pass --token or set ACTORDIST_TOKEN");
    }

    private async Task<string> ServeAsync(IActorRef session, CancellationToken ending)
    {
        _maxLineBytes = options.MaxLineBytes;
        while (true)
        {
            var (line, silent) = await ReadAsync(options.SilenceTimeout, ending);
            if (silent)
                return Fatal($"nothing was heard for {options.SilenceTimeout.TotalSeconds:0.#} s");
            if (line is null)
                return Left;
            if (!options.AcceptsToken(_token))
                return Fatal(Revoked);
            if (!TryParse(line, out var frame, out var error))
                _outbox.Send(new ServerFrame("error") { Message = error });
            else
                Serve(session, frame);
        }
    }

    private void Serve(IActorRef session, ClientFrame frame)
    {
        switch (frame)
        {
            case { Type: "run", Id: { } id, Words: { } words } when words.All(word => word is not null):
                session.Tell(new CommandHostProtocol.Run(id, words) { IsForTerminal = frame.Terminal == true, OfferedKey = frame.Key });
                break;
            case { Type: "cancel", Id: { } id }:
                session.Tell(new CommandHostProtocol.Cancel(id));
                break;
            case { Type: "ping" }:
                _outbox.Send(new ServerFrame("pong") { Epoch = identity.KeyEpoch() });
                break;
            default:
                _outbox.Send(new ServerFrame("error")
                {
                    Id = frame.Id,
                    Message = $"frame of type '{frame.Type}' is unknown or incomplete; known: run {{id, words}}, cancel {{id}}, ping",
                });
                break;
        }
    }

    private bool TryParse(byte[] line, out ClientFrame frame, out string error)
    {
        (frame, error) = (null!, "");
        if (ReferenceEquals(line, LineReader.Oversized))
        {
            error = $"a line may have at most {_maxLineBytes} bytes";
            return false;
        }

        try
        {
            if (JsonSerializer.Deserialize(line, CommandFrameContext.Default.ClientFrame) is { } parsed)
            {
                frame = parsed;
                return true;
            }

            error = "a frame is a JSON object, not null";
        }
        catch (JsonException malformed)
        {
            error = $"the line is not a JSON frame (byte {malformed.BytePositionInLine ?? 0}, at {malformed.Path ?? "$"})";
        }

        return false;
    }

    private async Task<(byte[]? Line, bool Silent)> ReadAsync(TimeSpan limit, CancellationToken ending)
    {
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(ending);
        silence.CancelAfter(limit);
        try
        {
            return (await _reader.ReadAsync(_maxLineBytes, silence.Token), false);
        }
        catch (OperationCanceledException) when (!ending.IsCancellationRequested)
        {
            return (null, true);
        }
    }

    private string Fatal(string message)
    {
        _outbox.Send(new ServerFrame("error") { Message = message, Fatal = true, Cluster = identity.ClusterId() });
        return message;
    }

    private ServerFrame Hello(IReadOnlyList<CommandPalette> palettes) => new("hello")
    {
        Protocol = CommandFrames.Protocol,
        Product = "ActorDist",
        Version = identity.Version,
        Node = identity.Node,
        Cluster = identity.ClusterId(),
        Epoch = identity.KeyEpoch(),
        Palettes = [.. palettes.Select(palette => PaletteFrames.Of(palette, options))],
        Nodes = identity.Nodes(),
    };
}
