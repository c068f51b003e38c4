using ActorDist.Testbed;
using ActorDist.Verification.Judgements;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Xunit;

namespace Shop.Tests;

/// <summary>The shop on three nodes in this process.</summary>
internal static class ShopCluster
{
    /// <summary>How long a client waits for an answer.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>Starts the cluster and waits until all nodes have joined.</summary>
    public static async Task<TestedCluster> StartAsync(Func<ShopOptions, ShopOptions> change)
    {
        var shop = await TestedCluster.StartAsync(3, (services, node) => services.AddAkka("shop", akka => akka
            .AddShop(change(new ShopOptions(node.Port, TestedNode.AddressOf("shop", node.Cluster.First), Path.Combine(node.Cluster.First.Folder, "journal.db"))))
            .AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF }", HoconAddMode.Prepend)));
        using var bound = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (shop.Nodes.Cast<HostedNode>().Any(node => Cluster.Get(node.System).State.Members.Count(member => member.Status == MemberStatus.Up) < 3))
            await Task.Delay(50, bound.Token);

        // A node is given pages only once its region has registered, which is later than Up.
        var region = ClusterSharding.Get(((HostedNode)shop.First).System).ShardRegion("visits");
        while ((await region.Ask<CurrentRegions>(GetCurrentRegions.Instance, bound.Token)).Regions.Count < 3)
            await Task.Delay(50, bound.Token);
        return shop;
    }

    /// <summary>Checks for the expected verdict. Your own tests would call <c>judgement.MustHold()</c>.</summary>
    public static void Expect(bool isWrong, Judgement judgement)
    {
        if (isWrong)
            Assert.Contains("impossible reply", Assert.Throws<NotHeldException>(() => judgement.MustHold()).Message, StringComparison.Ordinal);
        else
            judgement.MustHold();
    }
}
