using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Akka.Util;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Chooses a register's preferred proposer, so that one replica keeps its prepared ballot. Uses rendezvous hashing (Thaler and Ravishankar,
/// "A Name-Based Mapping Scheme for Rendezvous", 1996) over the unsuspected replicas. The choice affects only performance.
/// </summary>
/// <param name="isByKey">Whether to spread all kinds over the replicas, despite <see cref="IStateMachine.SharesProposer"/>.</param>
/// <param name="machines">The state machines by kind.</param>
internal sealed class Affinity(bool isByKey, StateMachineSet machines)
{
    /// <summary>How long a proposer that makes no progress is bypassed, in milliseconds.</summary>
    private const long PassedOverFor = 10_000;

    /// <summary>The suspected replicas, each with the earliest time at which a message from it clears the suspicion.</summary>
    private readonly Dictionary<ReplicaId, long> _suspected = [];

    private Configuration _configuration = Configuration.None;
    private IReadOnlyCollection<ReplicaId> _slow = [];
    private ReplicaId[] _candidates = [];

    /// <summary>Bypasses these slow replicas as proposers, until the next call. They may include this node.</summary>
    public void Avoid(IReadOnlyCollection<ReplicaId> slow)
    {
        _slow = slow;
        Select();
    }

    /// <summary>Bypasses a silent replica until it sends a message.</summary>
    public void Suspect(ReplicaId replica)
    {
        if (_suspected.TryAdd(replica, long.MinValue))
            Select();
    }

    /// <summary>
    /// Temporarily bypasses a replica that sends messages but makes no progress. It may not receive from this node, or may lack a majority.
    /// </summary>
    public void PassOver(ReplicaId replica, long now)
    {
        Suspect(replica);
        _suspected[replica] = now + PassedOverFor;
    }

    public void Heard(ReplicaId replica, long now)
    {
        if (_suspected.TryGetValue(replica, out var until) && now >= until && _suspected.Remove(replica))
            Select();
    }

    /// <summary>Returns the preferred proposer, or <paramref name="self"/> if there is no candidate.</summary>
    public ReplicaId Preferred(RegisterKey key, Configuration configuration, ReplicaId self)
    {
        if (!ReferenceEquals(configuration, _configuration))
        {
            _configuration = configuration;
            Select();
        }

        var isShared = !isByKey && machines.TryGet(key.Kind, out var machine) && machine.SharesProposer;
        var hash = isShared ? 0 : (uint)MurmurHash.StringHash(key.Text);
        var (preferred, highest) = (self, 0UL);
        foreach (var candidate in _candidates)
        {
            var weight = Mix(hash ^ candidate.Low);
            if (weight >= highest)
                (preferred, highest) = (candidate, weight);
        }

        return preferred;
    }

    private void Select() =>
        _candidates = [.. _configuration.New.Select(member => member.Id).Where(id => !_suspected.ContainsKey(id)).Except(_slow)];

    /// <summary>Finalizer of SplitMix64 (Steele, Lea and Flood, 2014): every input bit moves every output bit.</summary>
    private static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }
}
