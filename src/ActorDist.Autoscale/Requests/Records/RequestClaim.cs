using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Autoscale.Requests.Records;

/// <summary>
/// The idempotency record in <c>request-target/ID</c> of a request that goes through its group's <see cref="RequestLedger"/>.
/// </summary>
/// <param name="Target">The request and its group.</param>
/// <param name="Token">Random. Identifies the request in the ledger, and tells an attempt whether it made the claim.</param>
/// <param name="Sequence">Compared with the ledger's watermark. Any value is safe, and a recent one is faster.</param>
internal sealed record RequestClaim(RequestTarget Target, ulong Token, long Sequence)
{
    private const byte Format = 2;
    private const byte ExecutedFormat = 3;

    /// <summary>Whether an attempt other than the one that made the claim may have reached the group.</summary>
    public bool IsShared { get; init; }

    /// <summary>The group's final rejection, if any.</summary>
    public GroupOutcome? Rejection { get; init; }

    /// <summary>Whether the group has applied the request. If false, <c>request/ID</c> may hold the effect instead.</summary>
    public bool IsExecuted { get; init; }

    /// <summary>The group's decision with the resulting size, for routes that report it.</summary>
    public ScaleResult? Decision { get; init; }

    /// <summary>The uptime period in which the expiry sweep first saw the claim. See <see cref="RequestAge"/>.</summary>
    public long? SeenInPeriod { get; init; }

    /// <summary>The answer to a retry, or null if this record has no outcome.</summary>
    public EffectWrite? Replay => this switch
    {
        { IsExecuted: true } => EffectWrite.Replay(Target.Effect, Target.Effect),
        { Rejection: { } rejection } => EffectWrite.RejectedBy(Target.Group, rejection),
        _ => null,
    };

    public string Id => Target.Effect.RequestId;

    /// <summary>Null if the register is empty or has another format.</summary>
    public static RequestClaim? Decode(string requestId, ReadOnlySpan<byte> encoded)
    {
        if (encoded is not [Format or ExecutedFormat, ..])
            return null;
        var reader = new SpanReader(encoded);
        var format = reader.Byte("target format");
        var token = reader.Fixed64("token");
        var sequence = reader.NonNegative("sequence");
        var isShared = reader.Flag("shared");
        var outcome = (GroupOutcome)reader.Byte("rejection");
        var target = RequestTarget.DecodeFormat1(requestId, encoded[reader.Bytes("target", encoded.Length)]);

        // A stored claim may end before either of the last two fields.
        ScaleResult? decision = null;
        if (reader.Position < encoded.Length && reader.Flag("has decision"))
            decision = ScaleResult.Read(ref reader);
        long? period = null;
        if (reader.Position < encoded.Length)
            period = reader.NonNegative("period");

        return new RequestClaim(target, token, sequence)
        {
            IsShared = isShared,
            IsExecuted = format == ExecutedFormat,
            Rejection = outcome == GroupOutcome.Done ? null : outcome,
            Decision = decision,
            SeenInPeriod = period,
        };
    }

    public byte[] Encode() => GroupWire.Encode(this, static (RequestClaim claim, ref SpanWriter writer) =>
    {
        writer.Byte(claim.IsExecuted ? ExecutedFormat : Format);
        writer.Fixed64(claim.Token);
        writer.Unsigned((ulong)claim.Sequence);
        writer.Flag(claim.IsShared);
        writer.Byte((byte)(claim.Rejection ?? GroupOutcome.Done));
        writer.Bytes(claim.Target.Encode());
        writer.Flag(claim.Decision is not null);
        claim.Decision?.Write(ref writer);
        if (claim.SeenInPeriod is { } period)
            writer.Unsigned((ulong)period);
    });

    /// <summary>The claim with its outcome. The group's decision holds for every attempt, so it also applies to a shared claim.</summary>
    public RequestClaim With(ScaleResult decision) => this with
    {
        IsExecuted = decision.IsApplied,
        Rejection = decision.IsApplied ? null : decision.Outcome,
        Decision = decision,
        IsShared = true,
    };

    /// <summary>An outcome is final, and a shared claim stays shared.</summary>
    public bool MayBecome(RequestClaim next)
    {
        var hasOutcome = IsExecuted || Rejection is not null;
        if (hasOutcome || next.Token != Token)
            return false;
        if (IsShared && !next.IsShared)
            return false;
        return next != this;
    }
}
