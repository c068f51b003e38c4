using Xunit;

namespace ActorDist.SystemTests;

/// <summary>A test on the five nodes that the full tier shares.</summary>
[Collection(RealClusterCollection.Name)]
public abstract class SystemSpec(RealCluster cluster) : ClusterTest(cluster);

/// <summary>The tests that share one cluster, which stops after the last of them.</summary>
[CollectionDefinition(Name)]
public sealed class RealClusterCollection : ICollectionFixture<RealCluster>
{
    /// <summary>The collection's name.</summary>
    public const string Name = "real cluster";
}
