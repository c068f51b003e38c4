namespace ActorDist.Autoscale.Requests.Records;

/// <summary>The content of a request's registers.</summary>
/// <param name="Effect">Set if the request was executed.</param>
/// <param name="Target">The body and group that the ID is bound to.</param>
/// <param name="Claim">Set if the request goes through its group's ledger.</param>
internal sealed record RequestRecord(ScalingEffect? Effect, RequestTarget? Target, RequestClaim? Claim)
{
    public RequestState State => this switch
    {
        { Effect: not null } => RequestState.Executed,
        { Claim.Rejection: not null } => RequestState.Rejected,
        { Claim: not null } => RequestState.Claimed,
        { Target.IsKeyMarker: true } => RequestState.UsedAsKey,
        { Target: not null } => RequestState.Keyed,
        _ => RequestState.New,
    };

    public static RequestRecord Of(string id, ScalingEffect? effect, ReadOnlySpan<byte> target)
    {
        if (RequestClaim.Decode(id, target) is not { } claim)
            return new RequestRecord(effect, target.IsEmpty ? null : RequestTarget.DecodeFormat1(id, target), Claim: null);

        var effectInClaim = claim.IsExecuted ? claim.Target.Effect : null;
        return new RequestRecord(effect ?? effectInClaim, claim.Target, claim);
    }

    public static async Task<RequestRecord> OfAsync(string id, Task<ScalingEffect?> effect, Task<ReadOnlyMemory<byte>> target)
    {
        await Task.WhenAll(effect, target);
        return Of(id, await effect, (await target).Span);
    }
}
