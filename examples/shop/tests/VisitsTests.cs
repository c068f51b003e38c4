using ActorDist.Testbed;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Shop.Tests;

[Collection("one cluster at a time")]
public sealed class VisitsTests
{
    /// <summary>A page's count goes on when the node dies that kept it.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_visitor_counts_once(bool forgetsVisits)
    {
        await using var shop = await ShopCluster.StartAsync(options => options with { ForgetsVisits = forgetsVisits });
        var visits = new Recording<string, int>();
        var region = ((HostedNode)shop["n2"]).Services.GetRequiredService<IRequiredActor<Visits>>().ActorRef;

        // Visits that got no answer may count later. More are made before than can go unanswered afterwards, so that those cannot hide a loss.
        await VisitAsync(100);
        await shop.KillAsync("n3");
        await VisitAsync(3);

        // The model: a visit is answered with a count that is one higher.
        ShopCluster.Expect(forgetsVisits, visits.Judge(0, (count, visit) => (count + 1, count + 1)));

        // Pages are spread over the nodes, so that some of them were on the one that died.
        Task VisitAsync(int times) => Task.WhenAll(Enumerable.Range(0, 9).Select(async page =>
        {
            using var bound = new CancellationTokenSource(TimeSpan.FromSeconds(60));
            for (var left = times; left > 0 && !bound.IsCancellationRequested;)
                left -= await visits.TryAsync($"page {page}", "visit", () => region.Ask<int>(new Visits.Visit($"page {page}"), ShopCluster.Patience)) ? 1 : 0;
        }));
    }
}
