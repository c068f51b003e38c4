namespace ActorDist.Autoscale.Requests;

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

    public static RequestRecord Of(string id, ScalingEffect? effect, ReadOnlySpan<byte> target) => RequestClaim.Decode(id, target) is { } claim
        ? new RequestRecord(effect ?? (claim.IsExecuted ? claim.Target.Effect : null), claim.Target, claim)
        : new RequestRecord(effect, target.IsEmpty ? null : RequestTarget.DecodeFormat1(id, target), Claim: null);

    public static async Task<RequestRecord> OfAsync(string id, Task<ScalingEffect?> effect, Task<ReadOnlyMemory<byte>> target)
    {
        await Task.WhenAll(effect, target);
        return Of(id, await effect, (await target).Span);
    }
}
