using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Groups;

/// <summary>A group's reply to a write command.</summary>
/// <param name="Outcome">Success, or the reason for a rejection.</param>
/// <param name="Desired">The desired size after the command.</param>
/// <param name="DirtyVersion">The dirty version after the command.</param>
/// <param name="RequestId">The request that produced the reply. For a replay, this is the original request.</param>
internal sealed record GroupReply(GroupOutcome Outcome, int Desired, long DirtyVersion, Guid RequestId)
{
    /// <summary>Whether this is the stored reply to an earlier request with the same key. A replay changes nothing.</summary>
    public bool IsReplay { get; init; }

    /// <summary>Whether the command deleted the group.</summary>
    public bool IsGone { get; init; }

    /// <summary>Encodes the reply.</summary>
    public byte[] Encode() => GroupWire.Encode(this, static (GroupReply reply, ref SpanWriter writer) =>
    {
        writer.Byte((byte)reply.Outcome);
        writer.Unsigned((ulong)reply.Desired);
        writer.Unsigned((ulong)reply.DirtyVersion);
        writer.Id(reply.RequestId);
        writer.Flag(reply.IsReplay);
        writer.Flag(reply.IsGone);
    });

    /// <summary>Decodes a reply.</summary>
    /// <exception cref="FormatException">The bytes are not a reply.</exception>
    public static GroupReply Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        var reply = new GroupReply(
            reader.OneOf("outcome", GroupOutcome.Superseded),
            reader.Number("desired", int.MaxValue),
            reader.NonNegative("dirty version"),
            reader.Id(encoded, "request ID"))
        {
            IsReplay = reader.Flag("replay"),
            IsGone = reader.Flag("gone"),
        };
        reader.End("reply");
        return reply;
    }
}
