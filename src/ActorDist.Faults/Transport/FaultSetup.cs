using ActorDist.Cluster.Faults.Table;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using AkkaTransport = Akka.Remote.Transport.Transport;

namespace ActorDist.Faults.Transport;

/// <summary>Passes the node's fault table to the transport, which Akka constructs.</summary>
internal sealed class FaultSetup(NodeFaults faults) : Setup
{
    /// <summary>The node's fault table.</summary>
    public NodeFaults Faults => faults;

    /// <summary>Creates the underlying transport. If it is null or returns null, Akka's TCP transport is used.</summary>
    public Func<ActorSystem, Config, AkkaTransport?>? Below { get; init; }
}
