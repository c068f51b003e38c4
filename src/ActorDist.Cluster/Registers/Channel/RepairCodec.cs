using static ActorDist.Core.Consensus.Repair.RepairProtocol;

namespace ActorDist.Cluster.Registers.Channel;

/// <summary>The repair messages of <c>replicas.proto</c>.</summary>
internal static class RepairCodec
{
    public static Schema.Repair Encode(RepairMessage message)
    {
        Schema.Repair encoded = message switch
        {
            AskDigest m => new() { AskDigest = m.Root },
            Digest m => new() { Digest = new Schema.Digest { Registers = m.Registers, Buckets = { m.Buckets } } },
            AskDifference m => new()
            {
                AskDifference = new Schema.AskDifference { After = m.After?.Text ?? "", Through = m.Through?.Text ?? "", Held = { m.Held } },
            },
            Difference m => new() { Difference = FrameCodec.EncodePage(m.Page) },
            _ => throw new ArgumentException($"no schema for {message.GetType().Name}", nameof(message)),
        };
        (encoded.Incarnation, encoded.AskedAt) = message.Asked;
        return encoded;
    }

    /// <exception cref="FormatException">The kind is unknown, or a key is malformed.</exception>
    public static RepairMessage Decode(Schema.Repair message)
    {
        var asked = new Stamp(message.Incarnation, message.AskedAt);
        return message switch
        {
            { HasAskDigest: true } => new AskDigest(asked, message.AskDigest),
            { Digest: { } m } => new Digest(asked, m.Registers, m.Buckets),
            { AskDifference: { } m } => new AskDifference(
                asked, FrameCodec.Optional(m.After is not "", m.After), FrameCodec.Optional(m.Through is not "", m.Through), m.Held),
            { Difference: { } m } => new Difference(asked, FrameCodec.DecodePage(m)),
            _ => throw new FormatException("unknown kind of repair message"),
        };
    }
}
