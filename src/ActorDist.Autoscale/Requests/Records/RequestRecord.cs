namespace ActorDist.Autoscale.Requests.Records;

/// <summary>The content of a request's registers.</summary>
/// <param name="Effect">Set if the request was executed.</param>
/// <param name="Target">The body and group that the ID is bound to.</param>
/// <param name="Claim">Set if the request goes through its group's ledger.</param>
internal sealed record RequestRecord(ScalingEffect? Effect, RequestTarget? Target, RequestClaim? Claim)
{
    /// <summary>Set if the ID is not bound, but was used as an idempotency key.</summary>
    public KeyMarker? Marker { get; init; }

    public RequestState State => this switch
    {
        { Effect: not null } => RequestState.Executed,
        { Claim.Rejection: not null } => RequestState.Rejected,
        { Claim: not null } => RequestState.Claimed,
        { Marker: not null } => RequestState.UsedAsKey,
        { Target: not null } => RequestState.Keyed,
        _ => RequestState.New,
    };

    public static RequestRecord Of(string id, ScalingEffect? effect, ReadOnlySpan<byte> target)
    {
        if (target.IsEmpty)
            return new RequestRecord(effect, Target: null, Claim: null);
        if (RequestClaim.Decode(id, target) is { } claim)
        {
            var effectInClaim = claim.IsExecuted ? claim.Target.Effect : null;
            return new RequestRecord(effect ?? effectInClaim, claim.Target, claim);
        }

        var stored = RequestTarget.DecodeFormat1(id, target);
        if (KeyMarker.In(stored) is { } marker)
            return new RequestRecord(effect, Target: null, Claim: null) { Marker = marker };
        return new RequestRecord(effect, stored, Claim: null);
    }

    public static async Task<RequestRecord> OfAsync(string id, Task<ScalingEffect?> effect, Task<ReadOnlyMemory<byte>> target)
    {
        await Task.WhenAll(effect, target);
        return Of(id, await effect, (await target).Span);
    }
}
