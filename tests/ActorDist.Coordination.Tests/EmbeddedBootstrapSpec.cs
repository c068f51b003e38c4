using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Registers;
using ActorDist.Testbed;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Coordination.Tests;

[FullTier]
public sealed class EmbeddedBootstrapSpec
{
    /// <summary>The silent seed may belong to a running cluster, whose writes would conflict with those of a new one.</summary>
    [SimulatedTheory]
    [InlineData("", false)]
    [InlineData("actordist.node.bootstrap-permit = \"\"", true)]
    public async Task An_empty_replica_skips_a_silent_seed_only_if_told_to(string hocon, bool acceptsWrites)
    {
        await using var cluster = await TestedCluster.StartAsync(1, (services, node) =>
        {
            string[] seeds = [TestedNode.AddressOf("shop", node), $"akka.tcp://shop@127.0.0.1:{node.Port + 1}"];
            services.AddActorDist(node.Name, node.Folder, replicas: 1);
            services.AddAkka("shop", (akka, provider) => akka
                .WithRemoting("127.0.0.1", node.Port)
                .WithClustering(new ClusterOptions { SeedNodes = seeds })
                .AddHocon(hocon, HoconAddMode.Prepend)
                .AddActorDist(provider));
        });
        await cluster.WaitUntilUpAsync();
        await Task.Delay(TimeSpan.FromMinutes(1), TestContext.Current.CancellationToken);

        var write = await ((HostedNode)cluster.First).Services.GetRequiredService<IRegisters>().IncrementAsync("visits");

        Assert.Equal(acceptsWrites, write.IsOk);
    }
}
