namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>Adds up how long each process has recently been outside the only connected majority of the replicas.</summary>
internal sealed class MajorityAbsences
{
    /// <summary>An absence explains no exit once the node has been back for this long.</summary>
    private const double MemorySeconds = 15;

    private readonly Dictionary<string, Absence> _absences = new(StringComparer.Ordinal);
    private double _sampledAt;

    public void Observe(ClusterSample sample)
    {
        // A process can join and be paused before any sample has seen it run. The others may then remove it.
        var stalledMembers = sample.Stalled.Where(process => sample.Members.Contains(process.Name, StringComparer.Ordinal));
        var processes = sample.Nodes.Select(node => (node.Name, node.Start)).Concat(stalledMembers);
        var inside = Inside(sample).Select(node => node.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var (name, start) in processes.Where(process => _absences.GetValueOrDefault(process.Name)?.Start != process.Start))
            _absences[name] = new Absence(start) { EarlierSeconds = SecondsOf(name) };

        foreach (var (name, absence) in _absences)
        {
            if (inside.Count > 0)
                absence.EarlierSeconds = 0;

            if (!inside.Contains(name))
            {
                absence.Seconds += sample.At - _sampledAt;
                absence.EndedAt = sample.At;
            }
            else if (sample.At - absence.EndedAt > MemorySeconds)
            {
                absence.Seconds = 0;
            }
        }

        _sampledAt = sample.At;
    }

    public double SecondsOf(string node) => _absences.TryGetValue(node, out var absence) ? absence.EarlierSeconds + absence.Seconds : 0;

    /// <summary>If majorities overlap, only the nodes in all of them are inside, because the product may choose any one.</summary>
    private static IEnumerable<NodeSample> Inside(ClusterSample sample)
    {
        // The bootstrap must not use up the tolerance for the first fault.
        if (sample.ReplicaSets.Count == 0)
            return sample.Nodes;

        var replicas = sample.Majorities(sample.AreLinked).SelectMany(majority => majority).ToList();
        if (replicas.Count == 0)
            return [];

        // Of two non-replicas with a broken link between them, either may have to go.
        var linked = sample.Nodes.Where(node => replicas.TrueForAll(replica => sample.AreLinked(node, replica))).ToList();
        return linked.Where(node => sample.IsReplica(node) || linked.TrueForAll(other => sample.AreLinked(node, other)));
    }

    private sealed class Absence(int start)
    {
        public int Start => start;

        public double Seconds { get; set; }

        /// <summary>The absence before this start. It counts only until there is a connected majority again.</summary>
        public double EarlierSeconds { get; set; }

        public double EndedAt { get; set; }
    }
}
