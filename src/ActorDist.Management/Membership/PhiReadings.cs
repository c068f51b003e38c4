using ActorDist.Management.AkkaBindings;
using Akka.Actor;
using Akka.Remote;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Management.Membership;

/// <summary>Reads Akka's cluster failure detector for each other member.</summary>
internal sealed class PhiReadings(ActorSystem system)
{
    /// <summary>Phi from which a member counts as unavailable: <c>akka.cluster.failure-detector.threshold</c>.</summary>
    public double Threshold { get; } = system.Settings.Config.GetDouble("akka.cluster.failure-detector.threshold");

    /// <summary>The current and recent crash investigations. Safe to read from any thread.</summary>
    public IReadOnlyList<EvidenceRow> Evidence => EvidenceBoard.Get(system).Rows;

    internal Akka.Cluster.ClusterEvent.CurrentClusterState State => AkkaCluster.Get(system).State;

    /// <summary>Returns a reading for each other member, in address order. Safe to call from any thread.</summary>
    public IReadOnlyList<PhiReading> Read()
    {
        var cluster = AkkaCluster.Get(system);
        var state = cluster.State;
        var unreachable = state.Unreachable.Select(m => m.UniqueAddress).ToHashSet();
        return
        [
            .. state.Members
                .Where(m => !m.UniqueAddress.Equals(cluster.SelfUniqueAddress))
                .OrderBy(m => m.Address, Akka.Cluster.Member.AddressOrdering)
                .Select(m => Read(cluster.FailureDetector, m.Address, unreachable.Contains(m.UniqueAddress))),
        ];
    }

    private static PhiReading Read(DefaultFailureDetectorRegistry<Address> detectors, Address address, bool unreachable)
    {
        if (!detectors.IsMonitoring(address))
            return new PhiReading(address.ToString(), IsMonitored: false, Phi: null, SinceLastHeartbeatMs: null, IsAvailable: true, unreachable);
        var (phi, sinceLast) = PhiAccess.Read(detectors, address);
        // Rounding can make phi slightly negative before a heartbeat is due.
        phi = phi is null ? null : Math.Max(0.0, phi.Value);
        return new PhiReading(address.ToString(), IsMonitored: true, phi, sinceLast, detectors.IsAvailable(address), unreachable);
    }
}
