using System.Text.Json.Nodes;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Links;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.SystemTests.Transport;

/// <summary>The configuration of the soak and the benchmarks. With two replicas, every write crosses the link.</summary>
[FullTier]
public sealed class LoopbackTlsSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_apply_added_delay_and_partitions_to_the_streams()
    {
        var network = new BenchNetwork(Tls: true, TimeSpan.FromMilliseconds(50));
        await using var system = new NodeSystem("lab", [NodeSystem.BearsPauses]) { Nodes = 2, Network = network };
        await system.StartAsync(new Progress<string>(), Cancel);
        var http = system.HttpOf(system.Members[0]);
        await Eventually.HoldsAsync(async () => await PutAsync() == OperationOutcome.Ok && await CountAsync("passed") > 0);

        // A lower bound, which a slow machine cannot break.
        var began = TimeProvider.System.GetTimestamp();
        Assert.Equal(OperationOutcome.Ok, await PutAsync());
        Assert.True(TimeProvider.System.GetElapsedTime(began) >= network.RoundTrip, "The write bypassed the delay.");

        var links = new FaultSwitchLinks(() => system.Home.Nodes);
        await links.BreakAsync(new LinkFault.Partition(["n1"], ["n2"]), Cancel);
        Assert.NotEqual(OperationOutcome.Ok, await PutAsync());
        Assert.True(await CountAsync("dropped") > 0);

        await links.HealAsync(Cancel);
        await Eventually.HoldsAsync(async () => await PutAsync() == OperationOutcome.Ok);

        async Task<OperationOutcome> PutAsync() =>
            (await system.Endpoints[0].PutAsync("key", new byte[BenchKeys.ValueBytes], Cancel)).Outcome;

        async Task<long> CountAsync(string frames)
        {
            var faults = await NodeHttp.GetAsync<JsonNode>(new Uri(http, "v1/faults/node"), Eventually.Patience, Cancel);
            return faults["links"]!.AsArray().Where(link => (string?)link!["channel"] is "stream").Sum(link => (long)link![frames]!);
        }
    }
}
