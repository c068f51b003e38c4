using ActorDist.Testbed;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Shop.Tests;

[Collection("one cluster at a time")]
[Trait("tier", "full")]
public sealed class VisitsTests
{
    /// <summary>
    /// Visits survive the crash of their page's node. Each visitor is unique and a final read lists them all. A count alone could hide
    /// the loss, because Cluster.Sharding delivers buffered visits after the crash and they refill it.
    /// </summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Every_visitor_counts_once(bool forgetsVisits)
    {
        await using var shop = await ShopCluster.StartAsync(options => options with { ForgetsVisits = forgetsVisits });
        var visits = shop.Record<SetInput, ValueSequence>();
        var region = ((HostedNode)shop["n2"]).Services.GetRequiredService<IRequiredActor<Visits>>().ActorRef;

        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var lastVisitor = 0L;

        // Pages are spread over the nodes, so some of them are on n3.
        string[] pages = [.. Enumerable.Range(0, 9).Select(page => $"page {page}")];
        await Task.WhenAll(pages.Select(VisitAsync));
        await Task.WhenAll([.. pages.Select(VisitAsync), shop.KillAsync("n3")]);
        while (!await visits.TryAsync("visitors", SetInput.Read(), ReadAllAsync))
            deadline.Token.ThrowIfCancellationRequested();

        var visitors = visits.Operations[^1].Output;
        Assert.Distinct(visitors);
        ShopCluster.Expect(forgetsVisits, visits.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement));

        async Task VisitAsync(string page)
        {
            for (var answered = 0; answered < 5;)
            {
                deadline.Token.ThrowIfCancellationRequested();
                var visitor = Interlocked.Increment(ref lastVisitor);
                var isAnswered = await visits.TryAsync("visitors", SetInput.Add(visitor), async () =>
                {
                    await region.Ask<int>(new Visits.Visit(page, visitor), ShopCluster.Patience);
                    return ValueSequence.Empty;
                });
                answered += isAnswered ? 1 : 0;
            }
        }

        async Task<ValueSequence> ReadAllAsync()
        {
            var lists = await Task.WhenAll(pages.Select(page => region.Ask<long[]>(new Visits.Read(page), ShopCluster.Patience)));
            return ValueSequence.Of([.. lists.SelectMany(list => list)]);
        }
    }
}
