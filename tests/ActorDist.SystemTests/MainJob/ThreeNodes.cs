using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>The three nodes and the simulated cloud that the default tier shares.</summary>
public sealed class ThreeNodes() : RealCluster(Of(3, Downing.OnCrash) with { Cloud = CloudSpec.Of(freePort: true, "50ms") });

[CollectionDefinition(nameof(ThreeNodes))]
public sealed class ThreeNodesCollection : ICollectionFixture<ThreeNodes>;
