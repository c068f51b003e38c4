using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Tests.Registers;
using Akka.Actor;
using Xunit;

namespace ActorDist.Autoscale.Tests.Tenants;

public sealed class StoredCheckSpec
{
    [Theory]
    [InlineData("no such image", null)]
    [InlineData(null, "no such image")]
    public async Task Every_copy_of_a_request_gets_the_first_result_of_a_check(string? first, string? later)
    {
        await using var nodes = await RegisterNodes.StartAsync(1, TestContext.Current.CancellationToken);
        var node = nodes["n1"];
        var time = TimeProvider.System;
        var groups = new GroupStore(node.Consensus, new ConvergenceClient(ActorRefs.Nobody, new(), time), time, node.Part<NamedEffects>());

        Assert.Equal(first, await groups.CheckOnceAsync("launch", "key", () => Task.FromResult(first)));
        Assert.Equal(first, await groups.CheckOnceAsync("launch", "key", () => Task.FromResult(later)));
        Assert.Equal(later, await groups.CheckOnceAsync("launch", "new key", () => Task.FromResult(later)));
    }
}
