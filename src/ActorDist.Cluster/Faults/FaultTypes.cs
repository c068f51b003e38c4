using System.Runtime.CompilerServices;

// These types moved to a separate library. Forwarding keeps programs that were compiled against this assembly working.
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Hocon.TypedValues))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.FaultRefusedException))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.FaultSettings))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.ILinkFaults))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.NoLinkFaults))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Links.FaultShape))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Links.Link))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Links.LinkFault))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Links.LinkPacer))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Links.LinkRule))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Table.LinkObservation))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Table.NodeFaults))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Transport.FaultSetup))]
[assembly: TypeForwardedTo(typeof(ActorDist.Cluster.Faults.Transport.FaultTransport))]
