using ActorDist.Cluster.Membership;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Fairness;

/// <summary>Broadcasts this node's claims, and tracks all nodes' claims until they end or expire.</summary>
internal sealed class ClaimKeeper : ReceiveActor, IWithTimers
{
    /// <summary>The actor's name under /user, the same on every node.</summary>
    public const string Name = "register-claims";

    private readonly Dictionary<long, (TaskCompletionSource Ended, HashSet<RegisterKey> Keys)> _claims = [];
    private readonly WritePriority _way;

    /// <summary>Created through <see cref="Props"/>.</summary>
    public ClaimKeeper(WritePriority way, NodeDirectory directory)
    {
        _way = way;
        Receive<Announce>(announce =>
        {
            foreach (var node in directory.Nodes)
                Context.ActorSelection($"{node.Address}/user/{Name}").Tell(announce.Claim);
        });
        Receive<Claim>(claim => claim.Keys.Count > 0, Keep);
        Receive<Claim>(claim => End(claim.Id));
    }

    /// <inheritdoc/>
    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>The actor's props.</summary>
    public static Props Props(WritePriority way, NodeDirectory directory) => Akka.Actor.Props.Create(() => new ClaimKeeper(way, directory));

    /// <inheritdoc/>
    protected override void PostStop()
    {
        foreach (var id in _claims.Keys)
            End(id);
    }

    private void Keep(Claim claim)
    {
        if (!_claims.TryGetValue(claim.Id, out var kept))
            _claims[claim.Id] = kept = (new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously), []);
        foreach (var key in claim.Keys.Where(kept.Keys.Add))
            _way.Add(key, kept.Ended.Task);
        Timers.StartSingleTimer(claim.Id, claim with { Keys = [] }, Claim.Life);
    }

    private void End(long id)
    {
        if (!_claims.Remove(id, out var kept))
            return;
        Timers.Cancel(id);
        foreach (var key in kept.Keys)
            _way.Remove(key);
        kept.Ended.SetResult();
    }

    /// <summary>Asks the keeper to broadcast a local claim.</summary>
    internal sealed record Announce(Claim Claim) : INoSerializationVerificationNeeded;
}
