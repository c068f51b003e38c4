using ActorDist.Autoscale.Requests.Bypass;
using Akka.Actor;
using Akka.Actor.Dsl;
using Xunit;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Tests.Requests;

public sealed class SilentShardsSpec
{
    /// <summary>A request can join a write that is about to time out. Its owner then answers before any lookup has begun.</summary>
    [Fact]
    public async Task An_unknown_outcome_starts_a_lookup_that_finds_an_owner_without_a_majority()
    {
        using var system = ActorSystem.Create("silent", "akka.loglevel = OFF");
        var region = system.ActorOf(actor => actor.ReceiveAny((_, _) => { }));
        var afterSuccess = new SilentShards(region, shards: 1);
        var afterUnknown = new SilentShards(region, shards: 1);

        afterSuccess.Learn(new Reply("first", Outcome.Executed));
        afterUnknown.Learn(new Reply("first", Outcome.Unknown));

        await Eventually.HoldsAsync(() => afterUnknown.IsSilent("second"));
        Assert.False(afterSuccess.IsSilent("second"));
    }
}
