using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Consensus.Reconfiguring;

/// <summary>
/// Kind <c>replicas</c>: the one register that holds the configuration. It goes from stable to joint and from joint to stable, one
/// epoch at a time, so at most one configuration exists per epoch.
/// </summary>
internal sealed class ConfigurationStateMachine : IStateMachine
{
    private const byte Format = 1;
    private const byte GetOperation = 0;
    private const byte AdvanceOperation = 1;

    /// <summary>The register's key.</summary>
    public static RegisterKey Key { get; } = new("replicas/configuration");

    /// <inheritdoc/>
    public string Kind => "replicas";

    /// <summary>Reads the configuration.</summary>
    public static byte[] Get() => [Format, GetOperation];

    /// <summary>Encodes a command that replaces a configuration with its successor.</summary>
    /// <param name="from">The expected configuration. Not checked if the register was never written.</param>
    /// <param name="to">The successor, with the next epoch.</param>
    public static byte[] Advance(Configuration from, Configuration to)
    {
        var encodedFrom = ConfigurationEncoding.Encode(from);
        var encodedTo = ConfigurationEncoding.Encode(to);
        var buffer = new byte[2 + SpanWriter.SizeOfBytes(encodedFrom.Length) + SpanWriter.SizeOfBytes(encodedTo.Length)];
        var writer = new SpanWriter(buffer);
        writer.Byte(Format);
        writer.Byte(AdvanceOperation);
        writer.Bytes(encodedFrom);
        writer.Bytes(encodedTo);
        return buffer;
    }

    /// <summary>Decodes the current configuration from either command's reply. It may differ from the requested one.</summary>
    /// <exception cref="FormatException">The bytes are not a configuration.</exception>
    public static Configuration? DecodeReply(ReadOnlyMemory<byte> reply) =>
        reply.IsEmpty ? null : ConfigurationEncoding.Decode(reply.Span);

    /// <inheritdoc/>
    public bool IsRead(ReadOnlySpan<byte> body)
    {
        var reader = new SpanReader(body);
        var format = reader.Byte("command format");
        if (format != Format)
            throw new FormatException($"command format {format} is not known; this node reads format {Format}");
        var operation = reader.Byte("operation");
        if (operation == GetOperation)
        {
            reader.End("command");
            return true;
        }

        if (operation != AdvanceOperation)
            throw new FormatException($"operation {operation} is not known to kind 'replicas'");
        var (from, to) = ReadPair(body);
        if (to.Epoch != from.Epoch + 1 || to.IsJoint == from.IsJoint)
            throw new FormatException($"{to} does not follow {from}");
        return false;
    }

    /// <inheritdoc/>
    public Transition Apply(in Snapshot current, ReadOnlyMemory<byte> body)
    {
        if (body.Span[1] == GetOperation)
            return Transition.Unchanged(current.Content);
        var (from, to) = ReadPair(body.Span);

        // Another replica has advanced the configuration first. Overwriting it would give one epoch two configurations.
        if (current.Exists && !current.Content.Span.SequenceEqual(ConfigurationEncoding.Encode(from)))
            return Transition.Unchanged(current.Content);
        var content = ConfigurationEncoding.Encode(to);
        return Transition.Changed(content, content);
    }

    private static (Configuration From, Configuration To) ReadPair(ReadOnlySpan<byte> body)
    {
        var reader = new SpanReader(body);
        reader.Byte("command format");
        reader.Byte("operation");
        var from = body[reader.Bytes("from", RegisterState.MaxReplyBytes)];
        var to = body[reader.Bytes("to", RegisterState.MaxReplyBytes)];
        reader.End("command");
        return (ConfigurationEncoding.Decode(from), ConfigurationEncoding.Decode(to));
    }
}
