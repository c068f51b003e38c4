using System.Text.Json;

namespace ActorDist.Pbm.Protocol;

/// <summary>The client's frames of the pbm protocol, which sends one JSON object per line. CommandFrames documents the protocol.</summary>
internal static class PbmFrames
{
    public const int Protocol = 1;

    public sealed record Outgoing(string Type)
    {
        public int? Protocol { get; init; }

        public string? Token { get; init; }

        public long? Id { get; init; }

        public IReadOnlyList<string>? Words { get; init; }

        /// <summary>Asks for tables and names.</summary>
        public bool Terminal { get; init; }

        /// <summary>The generated idempotency key of a run.</summary>
        public string? Key { get; init; }
    }

    public sealed record Incoming(
        string Type,
        int? Protocol,
        string? Version,
        string? Node,
        IReadOnlyList<Palette>? Palettes,
        IReadOnlyList<Node>? Nodes,
        long? Id,
        string? Msg,
        JsonElement? Data,
        Progress? Progress,
        bool? Final,
        bool? Error,
        bool? Usage,
        string? Message,
        bool? Fatal)
    {
        /// <summary>The node's cluster ID. The dashboard package sends none.</summary>
        public string? Cluster { get; init; }

        /// <summary>The failure category (absent, refused or unknown), or null if the node did not send one.</summary>
        public string? Fault { get; init; }

        /// <summary>The end of the message, if it belongs on standard error.</summary>
        public string? Note { get; init; }

        /// <summary>Whether the node has laid the message out for a terminal.</summary>
        public bool Formatted { get; init; }

        /// <summary>The epoch for short-lived idempotency keys, in a hello or a pong.</summary>
        public long? Epoch { get; init; }
    }

    public sealed record Node(string Name, string Address, string Pbm);

    public sealed record Progress(long Done, long Total, string Label);

    public sealed record Palette(string Name, string Description, IReadOnlyList<Command> Commands)
    {
        /// <summary>Finds the command named by the first two words, or else by the first.</summary>
        public Command? Find(IEnumerable<string> words) => Find(string.Join(' ', words.Take(2))) ?? Find(words.FirstOrDefault() ?? "");

        private Command? Find(string command) => Commands.FirstOrDefault(c => string.Equals(c.Name, command, StringComparison.Ordinal));
    }

    public sealed record Command(string Name, string Description, bool Streaming, IReadOnlyList<Argument> Arguments);

    public sealed record Argument(
        string Name,
        string Description,
        IReadOnlyList<string> Switches,
        bool Mandatory,
        bool Multiple,
        bool Flag,
        IReadOnlyList<string> Values)
    {
        /// <summary>The kind of resource name to complete, or null if there is none or the node is too old.</summary>
        public string? Names { get; init; }

        /// <summary>Whether this is an idempotency key that pbm generates if the user gives none.</summary>
        public bool Generated { get; init; }
    }
}
