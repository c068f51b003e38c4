using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Locks, semaphores and elections. The client renews their leases in the background.</summary>
public sealed class Locks
{
    private static readonly TimeSpan UsualLease = TimeSpan.FromSeconds(15);
    private readonly NodeRequests _nodes;

    internal Locks(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Waits for the lock and acquires it.</summary>
    /// <param name="name">The lock's name.</param>
    /// <param name="lease">How long it stays held if this process dies. The default is 15 s.</param>
    /// <param name="cancellation">Stops waiting and leaves the queue.</param>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public Task<HeldLock> AcquireAsync(string name, TimeSpan? lease = null, CancellationToken cancellation = default) =>
        AcquireAsync("lock", name, static () => [], lease, cancellation);

    /// <summary>Waits for one of a semaphore's permits.</summary>
    /// <param name="semaphore">The semaphore's name.</param>
    /// <param name="limit">The number of permits. All clients must pass the same value.</param>
    /// <param name="lease">How long it stays held if this process dies. The default is 15 s.</param>
    /// <param name="cancellation">Stops waiting and leaves the queue.</param>
    /// <exception cref="RefusedException">Others use it with another limit.</exception>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public Task<HeldLock> AcquirePermitAsync(
        string semaphore, int limit, TimeSpan? lease = null, CancellationToken cancellation = default) =>
        AcquireAsync("semaphore", semaphore, () => new JsonObject { ["limit"] = limit, ["number"] = 1 }, lease, cancellation);

    /// <summary>Waits until this program leads; <see cref="HeldLock.Token"/> is its term.</summary>
    /// <param name="election">The election's name.</param>
    /// <param name="lease">How long it stays held if this process dies. The default is 15 s.</param>
    /// <param name="cancellation">Ends the wait, and the candidacy.</param>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public Task<HeldLock> LeadAsync(string election, TimeSpan? lease = null, CancellationToken cancellation = default) =>
        AcquireAsync("election", election, static () => [], lease, cancellation);

    private async Task<HeldLock> AcquireAsync(
        string kind, string name, Func<JsonObject> command, TimeSpan? lease, CancellationToken cancellation)
    {
        var recipe = LiveSession.RouteOf(kind, name);
        var session = await LiveSession.OpenAsync(_nodes, lease ?? UsualLease, cancellation);
        try
        {
            while (true)
            {
                var reply = (await session.DoAsync(recipe, "acquire", command(), cancellation)).Expect(409);
                session.ThrowIfLost();
                if (reply.Status != 202)
                {
                    // "already-held" means that the lock was granted while this session was queued.
                    if (reply.Status == 409 && reply.Text("outcome") is not "already-held")
                        throw new RefusedException(reply.Status, reply.Error);
                    return new HeldLock(name, (long)reply.Json["token"]!, session);
                }

                // The session keeps its place in the queue. Wait for a state change, then try again.
                var route = $"v1/recipes/{recipe}?after={reply.Text("version")}&waitMs={_nodes.LongPollMilliseconds}";
                var poll = Call.Get(route) with { Lane = Lane.LongPoll, AwaitsGrant = true };
                var change = await _nodes.SendAsync(poll, cancellation);
                change.Expect(304);
            }
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }
}
