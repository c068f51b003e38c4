using ActorDist.Core.Consensus;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>
/// The replicas of a request: the primaries that can be reached and, if the quorum is sloppy, a fallback for each that cannot. No replica
/// is in it twice. While keys move from one ring to another it holds the primaries of both, and each ring has a quorum of its own.
/// </summary>
internal sealed class TargetSet
{
    private readonly List<Target> _targets = [];
    private readonly Queue<Member> _fallbacks = new();
    private readonly IReadOnlyList<QuorumSizes> _sizes;

    public TargetSet(ICoordinatorPort port, QuorumKey key, RequestSettings settings)
    {
        _sizes = settings.Sizes;
        List<Target> primaries = [];
        for (var ring = 0; ring < _sizes.Count; ring++)
        {
            var order = port.Placement.Rings[ring].PreferenceList(key);
            foreach (var primary in order.AsSpan(0, _sizes[ring].N))
                Add(primaries, primary, 1u << ring);
            // Fallbacks come only from the new ring, because a leaving replica would take its hints with it.
            if (!settings.Sloppy || ring > 0)
                continue;
            foreach (var other in order.AsSpan(_sizes[ring].N))
            {
                if (port.IsReachable(other.Id))
                    _fallbacks.Enqueue(other);
            }
        }

        _targets.AddRange(primaries.Where(primary => port.IsReachable(primary.Replica.Id)));
        foreach (var primary in primaries)
        {
            if (!port.IsReachable(primary.Replica.Id))
                AddFallback(primary);
        }
    }

    public IReadOnlyList<Target> All => _targets;

    public bool HasFallback => _fallbacks.Count > 0;

    public Target? Find(ReplicaId replica) => _targets.Find(target => target.Replica.Id == replica);

    /// <summary>Whether enough targets match the predicate on every ring.</summary>
    public bool Has(Func<Target, bool> such, Func<QuorumSizes, int> enough)
    {
        for (var ring = 0; ring < _sizes.Count; ring++)
        {
            if (Count(ring, such) < enough(_sizes[ring]))
                return false;
        }

        return true;
    }

    /// <summary>Whether enough targets match the predicate on any ring.</summary>
    public bool HasSomewhere(Func<Target, bool> such, Func<QuorumSizes, int> enough)
    {
        for (var ring = 0; ring < _sizes.Count; ring++)
        {
            if (Count(ring, such) >= enough(_sizes[ring]))
                return true;
        }

        return false;
    }

    /// <summary>The match count and quorum sizes of the ring with the largest shortfall, for error messages.</summary>
    public (int Count, QuorumSizes Sizes) Weakest(Func<Target, bool> such, Func<QuorumSizes, int> enough)
    {
        var weakest = (Count: Count(0, such), Sizes: _sizes[0]);
        for (var ring = 1; ring < _sizes.Count; ring++)
        {
            var count = Count(ring, such);
            if (count - enough(_sizes[ring]) < weakest.Count - enough(weakest.Sizes))
                weakest = (count, _sizes[ring]);
        }

        return weakest;
    }

    /// <summary>Takes the next fallback in the place of a target; null when there is none left.</summary>
    public Target? AddFallback(Target target)
    {
        while (_fallbacks.TryDequeue(out var fallback))
        {
            if (Find(fallback.Id) is not null)
                continue;
            var next = new Target(fallback, target.StandsFor ?? target.Replica, target.Rings);
            _targets.Add(next);
            return next;
        }

        return null;
    }

    private static void Add(List<Target> primaries, Member primary, uint ring)
    {
        if (primaries.Find(known => known.Replica.Id == primary.Id) is { } known)
            known.Rings |= ring;
        else
            primaries.Add(new Target(primary, standsFor: null, ring));
    }

    private int Count(int ring, Func<Target, bool> such)
    {
        var count = 0;
        foreach (var target in _targets)
        {
            if ((target.Rings >> ring & 1) != 0 && such(target))
                count++;
        }

        return count;
    }
}
