using System.Collections.Concurrent;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Fairness;

/// <summary>
/// Prevents starvation by making new writes wait for operations that have claimed their registers. Running operations never wait here, so
/// they finish soon and cannot deadlock. Claims affect only liveness, and may be lost or delayed.
/// </summary>
internal sealed class WritePriority
{
    private readonly ConcurrentDictionary<RegisterKey, (Task Ended, int Claims)> _claimed = new();
    private IActorRef _keeper = ActorRefs.Nobody;

    /// <summary>Sets the actor that tracks claims.</summary>
    public void DeliverTo(IActorRef keeper) => Volatile.Write(ref _keeper, keeper);

    /// <summary>Broadcasts a claim to all nodes.</summary>
    public void Announce(Claim claim) => Volatile.Read(ref _keeper).Tell(new ClaimKeeper.Announce(claim));

    /// <summary>Waits for the register's current claims to end, for at most one claim lifetime.</summary>
    public Task GiveAsync(RegisterKey key) => _claimed.TryGetValue(key, out var claimed) ? OutlastAsync(claimed.Ended) : Task.CompletedTask;

    /// <inheritdoc cref="GiveAsync(RegisterKey)"/>
    public Task GiveAsync(IEnumerable<RegisterKey> keys) => Task.WhenAll(keys.Select(GiveAsync));

    /// <summary>Adds a claim on a register. Only the keeper actor calls it.</summary>
    public void Add(RegisterKey key, Task ended) =>
        _claimed[key] = _claimed.TryGetValue(key, out var others) ? (Task.WhenAll(others.Ended, ended), others.Claims + 1) : (ended, 1);

    /// <summary>Removes a claim from a register. Only the keeper actor calls it.</summary>
    public void Remove(RegisterKey key)
    {
        if (_claimed[key] is (var ended, > 1 and var claims))
            _claimed[key] = (ended, claims - 1);
        else
            _claimed.TryRemove(key, out _);
    }

    private static async Task OutlastAsync(Task ended) => await ended.WaitAsync(Claim.Life).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
