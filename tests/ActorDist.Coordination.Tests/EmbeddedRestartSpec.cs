using ActorDist.Cluster.Hosting;
using ActorDist.Testbed;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Xunit;

namespace ActorDist.Coordination.Tests;

[FullTier]
public sealed class EmbeddedRestartSpec
{
    [SimulatedTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_killed_node_starts_again_on_the_same_folder(bool isRelative)
    {
        var folder = isRelative ? "data/n1" : Directory.CreateTempSubdirectory().FullName;
        await using var cluster = await SimulatedCluster.StartHostsAsync(1, (services, node) =>
        {
            services.AddActorDist(node.Name, folder, replicas: 1);
            services.AddAkka("shop", (akka, provider) => akka
                .WithRemoting("127.0.0.1", node.Port)
                .WithClustering(new ClusterOptions { SeedNodes = [TestedNode.AddressOf("shop", node)] })
                .AddActorDist(provider));
        });

        for (var restart = 0; restart < 2; restart++)
        {
            await cluster.WaitUntilUpAsync();
            await cluster.KillAsync("n1");
            await cluster.RecoverAsync();
        }

        await cluster.MustHaveNoProblemsAsync();
    }
}
