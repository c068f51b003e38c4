using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines.Registers;
using Akka.Util;

namespace ActorDist.Cluster.Registers.Replication;

/// <summary>
/// Which replica should propose for a register, so that its next ballot stays promised to one proposer: rendezvous hashing (Thaler and
/// Ravishankar, "A Name-Based Mapping Scheme for Rendezvous", 1996) over the replicas that are not suspected. Only speed hangs on it.
/// </summary>
/// <param name="isByKey">
/// Whether plain registers are spread over the replicas. Else one proposes for all of them, whose changes then share frames and syncs. Other kinds always are: the large
/// states of groups and recipes would fill one node's links.
/// </param>
internal sealed class Affinity(bool isByKey)
{
    /// <summary>Milliseconds for which one that gets nothing done is passed over.</summary>
    private const long PassedOverFor = 10_000;

    /// <summary>Those that are suspected, and from when on it is enough to hear of them.</summary>
    private readonly Dictionary<ReplicaId, long> _suspected = [];

    private Configuration _configuration = Configuration.None;
    private ReplicaId[] _candidates = [];

    /// <summary>A replica is silent: it is not preferred until it is heard.</summary>
    public void Suspect(ReplicaId replica)
    {
        if (_suspected.TryAdd(replica, long.MinValue))
            Select();
    }

    /// <summary>A replica is heard and gets nothing done: it does not hear this one, or reaches no majority.</summary>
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

    /// <summary>The preferred proposer, or <paramref name="self"/> where nobody else is in question.</summary>
    public ReplicaId Preferred(RegisterKey key, Configuration configuration, ReplicaId self)
    {
        if (!ReferenceEquals(configuration, _configuration))
        {
            _configuration = configuration;
            Select();
        }

        var hash = isByKey || !key.Kind.SequenceEqual(RegisterStateMachine.KindName) ? (uint)MurmurHash.StringHash(key.Text) : 0;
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
        _candidates = [.. _configuration.New.Select(member => member.Id).Where(id => !_suspected.ContainsKey(id))];

    /// <summary>Finalizer of SplitMix64 (Steele, Lea and Flood, 2014): every input bit moves every output bit.</summary>
    private static ulong Mix(ulong value)
    {
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }
}
