using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Repairing;
using ActorDist.Core.Quorum.Storing;

namespace ActorDist.Core.Quorum.HandingOff;

/// <summary>
/// Transfers data before old replicas leave. This replica completes an anti-entropy exchange with each reachable peer and delivers its
/// hints to reachable replicas. Unreachable replicas are skipped. Data that only they hold arrives when they return.
/// </summary>
internal sealed class HandOver(
    IQuorumPort port, ReplicaId self, IQuorumStore store, HashForest trees, AntiEntropy antiEntropy, HintedHandOff handOff)
{
    private const long LookEvery = 20;
    private const long RetryRejectedAfter = 1000;

    /// <summary>Two hint passes are required, because the current one may have started before a hint was stored.</summary>
    private const int Passes = 2;

    private readonly Dictionary<ReplicaId, long> _tried = [];
    private Dictionary<ReplicaId, long>? _passes;
    private long? _since;
    private long _dueAt;

    public long NextWake => Owed is null ? long.MaxValue : _dueAt;

    /// <summary>A description of the remaining work, or null if the handover is complete or has not started.</summary>
    public string? Owed
    {
        get
        {
            if (_since is null)
                return null;
            if (_passes is null || !trees.IsBuilt)
                return "is indexing its objects";
            if (NextPeer() is { } peer)
                return DescribeCopy(peer);
            if (NextHints(_passes) is { } target)
                return DescribeHints(target);
            return null;
        }
    }

    private bool IsReplica => port.Placement.Contains(self);

    public void Begin()
    {
        _since = port.NextNumber();
        _dueAt = port.Now.Elapsed;
        _passes = null;
        _tried.Clear();
    }

    /// <summary>Cancels the handover after a placement change.</summary>
    public void Reset() => _since = null;

    public void Wake()
    {
        var now = port.Now.Elapsed;
        if (_since is null || now < _dueAt)
            return;
        _dueAt = now + LookEvery;
        if (!trees.IsBuilt)
            return;

        // Building the trees can create hints, so only later passes count.
        _passes ??= store.Hints.Keys.ToDictionary(target => target, handOff.PassesTo);
        if (antiEntropy.IsUnderWay || NextPeer() is not { } peer)
            return;
        if (antiEntropy.RejectionOf(peer.Id) is not null && _tried.TryGetValue(peer.Id, out var at) && now - at < RetryRejectedAfter)
            return;
        _tried[peer.Id] = now;
        antiEntropy.Begin(peer.Id);
    }

    /// <summary>The least recently tried peer that still needs a complete exchange.</summary>
    private Member? NextPeer() => !IsReplica
        ? null
        : port.Placement.Members
            .Where(member => member.Id != self && port.IsReachable(member.Id)
                && !(antiEntropy.LastWhole(member.Id) > _since))
            .OrderBy(member => _tried.GetValueOrDefault(member.Id, -1))
            .Select(member => (Member?)member)
            .FirstOrDefault();

    private string DescribeCopy(Member peer) => antiEntropy.RejectionOf(peer.Id) is { } reason
        ? $"is blocked: {reason}"
        : $"is copying objects from {peer.Name}";

    private string DescribeHints(Member target) => handOff.RejectedBy(target.Id) is { } key
        ? $"is blocked: {target.Name} rejects {key}; check actordist.quorum.buckets.{key.Bucket}.mode and the clock on {target.Name}"
        : $"is delivering hints to {target.Name}";

    private Member? NextHints(Dictionary<ReplicaId, long> passes) => port.Placement.New.Members
        .Where(member => port.IsReachable(member.Id) && store.Hints.ContainsKey(member.Id)
            && passes.TryGetValue(member.Id, out var before) && handOff.PassesTo(member.Id) < before + Passes)
        .Select(member => (Member?)member)
        .FirstOrDefault();
}
