namespace ActorDist.NodeVerification.Simulation.Failover;

/// <summary>
/// Exits that nobody asked for never end the last connected majority. If majorities overlap, <see cref="MajorityStaysRule"/> lets either
/// end of a broken link go. This rule keeps both from going.
/// </summary>
internal sealed class LastMajorityRule(ConnectionHistory history)
{
    /// <summary>A majority that formed more recently may have a member whose exit was already decided.</summary>
    private const double StableSeconds = 15;

    /// <summary>The processes that have exited by themselves, until their node runs again.</summary>
    private readonly List<NodeSample> _exited = [];
    private ClusterSample? _latest;

    public void Observe(ClusterSample sample)
    {
        _latest = sample;
        _exited.RemoveAll(gone => sample.Nodes.Any(node => IsNamed(node, gone.Name) && node.Start != gone.Start));
    }

    /// <summary>Records an exit. Returns whether it ends the last majority, which the earlier exits have made the last.</summary>
    public bool NoteExit(string name)
    {
        if (_latest?.Nodes.FirstOrDefault(node => IsNamed(node, name)) is not { } exiting)
            return false;

        var others = _latest.Nodes.Where(node => node != exiting);
        List<NodeSample> remaining = [.. others.Where(node => !_exited.Exists(gone => IsNamed(node, gone.Name)))];
        var wasInStableMajority = history.MajoritiesSince(_latest.At - StableSeconds).Exists(majority => majority.Contains(exiting));
        var endsLastMajority = wasInStableMajority && !HasMajority(remaining) && HasMajority([.. remaining, .. _exited]);
        _exited.Add(exiting);
        return endsLastMajority;

        bool HasMajority(List<NodeSample> nodes) => (_latest with { Nodes = nodes }).Majorities(_latest.AreLinked).Count > 0;
    }

    private static bool IsNamed(NodeSample node, string name) => string.Equals(node.Name, name, StringComparison.Ordinal);
}
