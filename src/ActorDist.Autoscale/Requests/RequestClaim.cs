using ActorDist.Autoscale.Groups;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Format 2 of <c>request-target/ID</c>: the request goes through its group's <see cref="RequestLedger"/>. Older nodes do not know
/// that ledger. They reject this format, so they cannot apply the request a second time.
/// </summary>
/// <param name="Target">The request and its group.</param>
/// <param name="Token">Random. Identifies the request in the ledger, and tells an attempt whether it made the claim.</param>
/// <param name="Sequence">Compared with the ledger's watermark. Any value is safe, and a recent one is faster.</param>
internal sealed record RequestClaim(RequestTarget Target, ulong Token, long Sequence)
{
    private const byte Format = 2;

    /// <summary>Whether an attempt other than the one that made the claim may have reached the group.</summary>
    public bool IsShared { get; init; }

    /// <summary>The group's final rejection, if any.</summary>
    public GroupOutcome? Rejection { get; init; }

    public string Id => Target.Effect.RequestId;

    /// <summary>Null if the register is empty or has another format.</summary>
    public static RequestClaim? Decode(string requestId, ReadOnlySpan<byte> encoded)
    {
        if (encoded is not [Format, ..])
            return null;
        var reader = new SpanReader(encoded);
        reader.Byte("target format");
        var (token, sequence, isShared) = (reader.Fixed64("token"), reader.NonNegative("sequence"), reader.Flag("shared"));
        var outcome = (GroupOutcome)reader.Byte("rejection");
        return new RequestClaim(RequestTarget.DecodeFormat1(requestId, encoded[reader.Bytes("target", encoded.Length)]), token, sequence)
        {
            IsShared = isShared,
            Rejection = outcome == GroupOutcome.Done ? null : outcome,
        };
    }

    public byte[] Encode() => GroupWire.Encode(this, static (RequestClaim claim, ref SpanWriter writer) =>
    {
        writer.Byte(Format);
        writer.Fixed64(claim.Token);
        writer.Unsigned((ulong)claim.Sequence);
        writer.Flag(claim.IsShared);
        writer.Byte((byte)(claim.Rejection ?? GroupOutcome.Done));
        writer.Bytes(claim.Target.Encode());
    });

    /// <summary>A rejection is final, and a shared claim stays shared.</summary>
    public bool MayBecome(RequestClaim next) => next.Token == Token && Rejection is null && (next.IsShared || !IsShared) && next != this;
}
