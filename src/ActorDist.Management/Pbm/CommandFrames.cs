using System.Text.Json;

namespace ActorDist.Management.Pbm;

/// <summary>
/// The pbm protocol: one UTF-8 JSON object per line, in both directions. The client sends <c>hello {protocol, token?}</c> and gets <c>hello
/// {protocol, product, version, node, palettes, nodes}</c>. It then sends <c>run {id, words, terminal?}</c>, <c>cancel {id}</c> or
/// <c>ping</c>. A run gets one or more <c>response {id, msg, data?, progress?, final, error, usage?, fault?}</c>, of which the last is
/// final. A ping gets <c>pong</c>, and an invalid frame gets <c>error {message}</c>. After an error with <c>fatal</c>, the node closes the
/// connection.
/// </summary>
internal static class CommandFrames
{
    /// <summary>The protocol version. Clients with a different version are rejected.</summary>
    public const int Protocol = 1;

    public static byte[] Line(ServerFrame frame)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(frame, CommandFrameContext.Default.ServerFrame);
        Array.Resize(ref json, json.Length + 1);
        json[^1] = (byte)'\n';
        return json;
    }

    /// <summary>A line from the client; which fields count depends on <paramref name="Type"/>.</summary>
    public sealed record ClientFrame(string? Type, int? Protocol, string? Token, long? Id, IReadOnlyList<string>? Words)
    {
        /// <summary>Asks for tables and names instead of rows.</summary>
        public bool? Terminal { get; init; }

        /// <summary>A generated idempotency key, for a command with a <see cref="ArgumentFrame.Generated"/> argument.</summary>
        public string? Key { get; init; }
    }

    /// <summary>A line to the client; fields that are null are left out.</summary>
    public sealed record ServerFrame(string Type)
    {
        public long? Id { get; init; }

        public string? Msg { get; init; }

        /// <summary>The end of <see cref="Msg"/>, if it belongs on standard error.</summary>
        public string? Note { get; init; }

        /// <summary>True if the client must not align <see cref="Msg"/>.</summary>
        public bool? Formatted { get; init; }

        public JsonElement? Data { get; init; }

        public ProgressFrame? Progress { get; init; }

        public bool? Final { get; init; }

        public bool? Error { get; init; }

        public bool? Usage { get; init; }

        public string? Fault { get; init; }

        public string? Message { get; init; }

        public bool? Fatal { get; init; }

        public int? Protocol { get; init; }

        public string? Product { get; init; }

        public string? Version { get; init; }

        public string? Node { get; init; }

        /// <summary>The cluster ID. A fatal error has it too, so that a client can identify a node before it shows its token.</summary>
        public string? Cluster { get; init; }

        /// <summary>The current epoch of short-lived idempotency keys, in a hello or a pong.</summary>
        public long? Epoch { get; init; }

        public IReadOnlyList<PaletteFrame>? Palettes { get; init; }

        public IReadOnlyList<CommandNode>? Nodes { get; init; }
    }

    public sealed record ProgressFrame(long Done, long Total, string Label);

    public sealed record PaletteFrame(string Name, string Description, IReadOnlyList<CommandFrame> Commands);

    public sealed record CommandFrame(string Name, string Description, bool Streaming, IReadOnlyList<ArgumentFrame> Arguments);

    public sealed record ArgumentFrame(
        string Name, string Description, IReadOnlyList<string> Switches, bool Mandatory, bool Multiple, bool Flag, IReadOnlyList<string> Values)
    {
        /// <summary>The kind of resource name to complete with <c>names list</c>, or null.</summary>
        public string? Names { get; init; }

        /// <summary>True for an idempotency key that the client should generate if the user gives none.</summary>
        public bool? Generated { get; init; }
    }
}
