using ActorDist.Autoscale.Groups;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Tenants;

/// <summary>The reply to a write command on a tenant's list.</summary>
/// <param name="Outcome">Success, or the reason for a rejection.</param>
/// <param name="GroupId">The affected group. For a retry, this is the group of the original command.</param>
internal sealed record TenantReply(TenantOutcome Outcome, Guid GroupId)
{
    /// <summary>Encodes the reply.</summary>
    public byte[] Encode() => GroupWire.Encode(this, static (TenantReply reply, ref SpanWriter writer) =>
    {
        writer.Byte((byte)reply.Outcome);
        writer.Id(reply.GroupId);
    });

    /// <summary>Decodes a reply.</summary>
    /// <exception cref="FormatException">The bytes are not a reply.</exception>
    public static TenantReply Decode(ReadOnlySpan<byte> encoded)
    {
        var reader = new SpanReader(encoded);
        var reply = new TenantReply(reader.OneOf("outcome", TenantOutcome.KeyForgotten), reader.Id(encoded, "group"));
        reader.End("reply");
        return reply;
    }
}

/// <summary>The outcome of a tenant command.</summary>
internal enum TenantOutcome : byte
{
    /// <summary>The command succeeded.</summary>
    Done,

    /// <summary>An earlier command with this key added the group, which is still listed. Its creation may be incomplete.</summary>
    Repeated,

    /// <summary>An earlier command with this key added the group, which has since been removed.</summary>
    RepeatedAndGone,

    /// <summary>The tenant has reached its group limit.</summary>
    TooManyGroups,

    /// <summary>The idempotency key was used for another request.</summary>
    KeyReused,

    /// <summary>The command was rejected because its idempotency key is too old to check for an earlier use.</summary>
    KeyForgotten,
}
