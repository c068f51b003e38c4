using ActorDist.Simulation;
using ActorDist.Testbed;
using Akka.Hosting;
using Xunit;

namespace Ledger;

/// <summary>With the package ActorDist.Testbed.Simulation, the same entry point runs Akka.NET nodes.</summary>
public sealed class XunitAkkaTests
{
    [Fact]
    public Task A_node_restarts_after_a_power_loss() => SimulationRunner.RunAsync(
        async () =>
        {
            await using var cluster = await SimulatedCluster.StartHostsAsync(1, (services, _) => services.AddAkka("app", _ => { }));
            var node = (HostedNode)cluster.First;
            var before = node.System;
            await cluster.LosePowerAsync(node.Name);
            await cluster.RecoverAsync();
            Assert.NotSame(before, node.System);
        },
        new() { Seeds = 1 });
}
