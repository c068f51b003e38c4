using Xunit;

namespace ActorDist.SystemTests.Autoscaling;

/// <summary>
/// Checks the behaviours that the tests of Otter, Rackspace's autoscaler, specify. Uses HTTP, real nodes and the simulated cloud.
/// </summary>
[FullTier]
public sealed class OtterBehaviourSpec(OtterBehaviours behaviours) : IClassFixture<OtterBehaviours>
{
    public static TheoryData<string> Names => [.. OtterBehaviours.All.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public Task Should_behave_as_Otter(string behaviour) => behaviours.OfAsync(behaviour);
}
