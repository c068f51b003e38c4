using ActorDist.Harness.Runs;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// The client's view of a recipe session. It is valid for one lease from when the last successful renewal was sent, by the client's clock.
/// Not thread-safe.
/// </summary>
internal sealed class ClientSession(RunRecorder run, TimeSpan lease)
{
    private long _renewedAt;

    /// <summary>The session ID, or null if no session is open.</summary>
    public string? Id { get; private set; }

    /// <summary>The expiry time, in nanoseconds since the round's start.</summary>
    public long ValidUntil => Id is null ? 0 : _renewedAt + (long)lease.TotalNanoseconds;

    /// <summary>Renews or opens the session if needed. Returns whether more than half a lease remains.</summary>
    public async Task<bool> EnsureAsync(RecipeEndpoint api)
    {
        var half = (long)(lease / 2).TotalNanoseconds;
        if (Id is not null && ValidUntil - run.Now > half)
            return true;
        var sentAt = run.Now;
        if (Id is { } known && sentAt < ValidUntil)
        {
            if (await api.RenewAsync(known) is true)
                _renewedAt = sentAt;
        }
        else
        {
            Id = await api.OpenAsync(lease);
            _renewedAt = sentAt;
        }

        return ValidUntil - run.Now > half;
    }

    /// <summary>Closes the session, which releases any grant that the client does not know about.</summary>
    public async Task DropAsync(RecipeEndpoint api)
    {
        if (Id is not { } known)
            return;
        Id = null;
        await api.CloseAsync(known);
    }
}
