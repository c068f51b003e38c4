using System.Collections.Concurrent;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.GivingWay;

/// <summary>
/// Against starvation: new changes wait for the operations that have claimed their registers. Those under way never do, so nobody waits in a circle, and they are
/// soon done. Only progress rests on it: a claim may be lost or late.
/// </summary>
internal sealed class RightOfWay
{
    private readonly ConcurrentDictionary<RegisterKey, (Task Ended, int Claims)> _claimed = new();
    private IActorRef _keeper = ActorRefs.Nobody;

    /// <summary>Says who keeps the claims.</summary>
    public void DeliverTo(IActorRef keeper) => Volatile.Write(ref _keeper, keeper);

    /// <summary>Tells every node.</summary>
    public void Announce(Claim claim) => Volatile.Read(ref _keeper).Tell(new ClaimKeeper.Announce(claim));

    /// <summary>Waits for the claims that there are now, for the life of one at most.</summary>
    public Task GiveAsync(RegisterKey key) => _claimed.TryGetValue(key, out var claimed) ? OutlastAsync(claimed.Ended) : Task.CompletedTask;

    /// <inheritdoc cref="GiveAsync(RegisterKey)"/>
    public Task GiveAsync(IEnumerable<RegisterKey> keys) => Task.WhenAll(keys.Select(GiveAsync));

    /// <summary>A register has one more claim. Only the keeper says so.</summary>
    public void Add(RegisterKey key, Task ended) =>
        _claimed[key] = _claimed.TryGetValue(key, out var others) ? (Task.WhenAll(others.Ended, ended), others.Claims + 1) : (ended, 1);

    /// <summary>A register has one claim less. Only the keeper says so.</summary>
    public void Remove(RegisterKey key)
    {
        if (_claimed[key] is (var ended, > 1 and var claims))
            _claimed[key] = (ended, claims - 1);
        else
            _claimed.TryRemove(key, out _);
    }

    private static async Task OutlastAsync(Task ended) => await ended.WaitAsync(Claim.Life).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
