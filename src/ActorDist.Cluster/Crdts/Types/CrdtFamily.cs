namespace ActorDist.Cluster.Crdts.Types;

/// <summary>How a type is replicated (Shapiro et al. 2011, section 2).</summary>
public enum CrdtFamily
{
    /// <summary>State-based, built into Akka.DistributedData.</summary>
    Akka,

    /// <summary>State-based, implemented by ActorDist and replicated by Akka.DistributedData.</summary>
    State,

    /// <summary>Operation-based. Each operation is delivered exactly once, in causal order.</summary>
    Operation,
}
