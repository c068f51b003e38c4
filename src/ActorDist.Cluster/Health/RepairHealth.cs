using System.Diagnostics.Metrics;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus.Repair;

namespace ActorDist.Cluster.Health;

/// <summary>Reports to the doctor and the metrics whether this replica has the registers that its peers have.</summary>
internal sealed class RepairHealth : IDisposable
{
    private const string Name = "repair";
    private const int MaxLagSeconds = 10;

    private readonly Meter _meter = new("ActorDist.Registers.Repair");
    private readonly ReplicaEngine _engine;

    public RepairHealth(ReplicaEngine engine)
    {
        _engine = engine;
        _meter.CreateObservableGauge(
            "actordist.register.repair.backlog", () => Status.Backlog, description: "A lower bound on the registers that differ from another replica");
        _meter.CreateObservableGauge(
            "actordist.register.repair.lag", () => LagSeconds(Status), "s", "Time since this replica was known to have every write of all others");
        _meter.CreateObservableCounter("actordist.register.repairs", () => Status.Repaired, description: "Registers that this replica has repaired");
    }

    public RepairStatus Status => _engine.Replica?.RepairStatus ?? new([], 0, 0);

    public IEnumerable<HealthFinding> Check() => Of(Status, Environment.TickCount64);

    public void Dispose() => _meter.Dispose();

    public static IEnumerable<HealthFinding> Of(RepairStatus status, long now)
    {
        var unproven = status.Peers.Where(peer => peer.Backlog > 0 || !(now - peer.CompleteAt <= MaxLagSeconds * 1000)).ToLookup(peer => peer.Answers);
        if (status.Peers.Count > 0 && unproven.Count == 0)
            yield return new(Name, HealthStatus.Ok, $"The replica has every register write that is older than {MaxLagSeconds} s or than its start.");
        if (unproven[true].Any())
        {
            var problem = unproven[true].Max(peer => peer.Backlog) is > 0 and var backlog
                ? $"At least {backlog} register{(backlog == 1 ? " differs" : "s differ")} from"
                : "The registers are being compared with";
            yield return new(Name, HealthStatus.Warning, $"{problem} {Names(unproven[true])}.", "Repair is automatic. Wait for it before you stop a node.");
        }

        if (unproven[false].Any())
        {
            yield return new(
                Name,
                HealthStatus.Warning,
                $"The registers cannot be compared with {Names(unproven[false])}.",
                "Both nodes must have finished starting, and reach each other.");
        }
    }

    private static double LagSeconds(RepairStatus status) =>
        status.Peers.Select(peer => Environment.TickCount64 - (peer.CompleteAt ?? status.StartedAt)).DefaultIfEmpty().Max() / 1000.0;

    private static string Names(IEnumerable<RepairStatus.Peer> peers) => string.Join(", ", peers.Select(peer => peer.Name).Order(StringComparer.Ordinal));
}
