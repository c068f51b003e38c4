using ActorDist.Harness.Nemeses;
using ActorDist.NodeVerification.Simulation.Failover;

namespace ActorDist.NodeVerification.Simulation.WholeNode;

/// <summary>A fault or an operator action in a simulated cluster.</summary>
/// <param name="Kind">A name or an alias from <see cref="KnownNemeses.Catalogue"/>.</param>
/// <param name="At">Seconds after the workloads start.</param>
/// <param name="For">Its duration in seconds.</param>
/// <param name="Nodes">The affected nodes. For a partition, one side.</param>
/// <param name="Amount">Seconds of delay, of each pause or of clock error, for the kinds that have one.</param>
/// <param name="Aim">The moment for which a crash waits.</param>
internal sealed record ScheduledFault(string Kind, double At, double For, IReadOnlyList<string> Nodes, double Amount = 0, CrashAim? Aim = null)
{
    internal Nemesis Nemesis => KnownNemeses.Of(Kind);

    internal string Label =>
        $"{Kind} {string.Join(',', Nodes)}{(Amount == 0 || KnownNemeses.Find(Kind)?.Amounts is null ? "" : $" by {Amount:0.###} s")}{(Aim is null ? "" : $" aimed at a {Aim}".ToLowerInvariant())}";

    internal bool IsCrash => Nemesis.Name is "kill" or "restart" or "power-loss" or "blackout" or "torn-log";

    /// <summary>Whether it only adds latency that the promises allow for. It then explains no error, and waives no check.</summary>
    internal bool IsOrdinaryLatency => Nemesis.Name is "delay" && Amount <= MajorityAnswersRule.LatencySeconds;

    internal bool IsByOperator => Nemesis.LosesDisk || Nemesis.Name is "cancel-change" or "backup" or "restore";

    public override string ToString() => $"at {At:0.0##} s for {For:0.0##} s: {Label}";

    /// <summary>Why it is invalid or would have no effect in a plan, or null.</summary>
    public string? Problem(ClusterPlan plan)
    {
        const double Day = 86_400, Century = 36_500 * Day;
        if (KnownNemeses.Find(Kind) is not { } nemesis)
            return "has an unknown kind. 'lab.sh nemeses' lists the kinds";
        if (At is < 0 or > Day || For is < 0 or > Day || Nodes.Count == 0 || Nodes.Intersect(plan.Names, StringComparer.Ordinal).Count() < Nodes.Count)
            return $"requires times from 0 to {Day} s and distinct nodes from n1 to n{plan.Nodes}";
        var others = plan.Names.Except(Nodes, StringComparer.Ordinal).ToList();
        var spares = Nodes.Intersect(plan.Names.Skip(plan.Replicas), StringComparer.Ordinal).Count();
        return nemesis.Name switch
        {
            _ when Math.Abs(Amount) > (nemesis.ShiftsClock ? Century : Day) => "has too large an amount",
            not "replace" when nemesis.Amounts is not null && (nemesis.ShiftsClock ? Amount == 0 : Amount <= 0) => "would have no effect. Set its 'amount' in seconds",
            "pause" when For == 0 => "would have no effect. Set 'for' above 0",
            "cut-link" when Nodes.Count != 2 => "requires the two ends of the link as its nodes",
            "blackout" when others.Count > 0 => "requires all nodes. Use power-loss for fewer",
            _ when nemesis.AffectsNoLink(Nodes, others) => "would have no effect, because it affects no link in this cluster",
            "grow" when spares < Nodes.Count => "would have no effect on a replica. Set 'spares' and name one of the last nodes",
            not "grow" when IsByOperator && spares > 0 => "requires replicas, but names a spare",
            _ when Aim is not null && !IsCrash => "is not a crash, so it cannot have an 'aim'",
            _ => null,
        };
    }
}

internal enum CrashAim
{
    /// <summary>While one of the nodes waits for an fsync.</summary>
    Sync,

    /// <summary>Just after one of the nodes has answered a client.</summary>
    Reply,

    /// <summary>After a group has applied a scaling request, and before the outcome is recorded.</summary>
    Request,
}

/// <summary>A time of dense load, in seconds after the workloads start.</summary>
internal sealed record Burst(double At, double For);
