using ActorDist.Testbed;
using ActorDist.Verification.Workloads.Replies;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Shop.Tests;

[Collection("one cluster at a time")]
[Trait("tier", "full")]
public sealed class CashDeskTests
{
    /// <summary>Bill numbers stay unique during a network partition.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_bill_has_a_number_of_its_own(bool goesOnAlone)
    {
        await using var shop = await ShopCluster.StartAsync(options => options with { GoesOnAlone = goesOnAlone });
        var bills = shop.Record<string, string>();

        // The desk runs on n1. If the other side starts a second one, duplicates appear within a second or two.
        using var over = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        var hasOtherDesk = 0;
        await shop.PartitionAsync("n1");
        await Task.WhenAll(shop.Nodes.Cast<HostedNode>().Select(BillAsync));

        Assert.True(shop.Lost > 0);
        ShopCluster.Expect(goesOnAlone, bills.JudgeBy(new UniqueIdJudge().Judge));

        async Task BillAsync(HostedNode node)
        {
            var desk = node.Services.GetRequiredService<IRequiredActor<CashDesk>>().ActorRef;

            // A node that finds itself in the minority shuts down.
            while (!over.IsCancellationRequested && node.IsThere)
            {
                var isAnswered = await bills.TryAsync("bill", "bill", () => desk.Ask<string>(new CashDesk.Bill(), ShopCluster.Patience));
                if (isAnswered && node != shop.First && Interlocked.Exchange(ref hasOtherDesk, 1) == 0)
                    over.CancelAfter(TimeSpan.FromSeconds(2));
            }
        }
    }
}
