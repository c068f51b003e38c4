using ActorDist.Testbed;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using Akka.Actor;
using Akka.Hosting;
using Xunit;

namespace Shop.Tests;

/// <summary>A complete simulated test: nodes, random faults, a client, a final read and a checker.</summary>
[Trait("tier", "full")]
public sealed class SimulatedGuestBookTests
{
    [SimulatedFact(Seeds = 3)]
    public async Task Acknowledged_entries_survive_kills()
    {
        SimulatedDatabase.Install();
        await using var cluster = await SimulatedCluster.StartHostsAsync(3, (services, node) => services.AddAkka("shop", akka => akka
            .WithActors((system, _) => system.ActorOf(Props.Create(() => new GuestBook(node.Name, thanksFirst: false)), "book"))));
        var history = cluster.Record<SetInput, ValueSequence>();

        var faults = cluster.BreakAtRandomAsync(SimulatedCluster.Seed, TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(45), Nemesis.Kill);
        for (var entry = 0; !faults.IsCompleted; entry++, await Task.Delay(500))
        {
            await history.TryAsync("book", SetInput.Add(entry), async () =>
            {
                await AskAsync<GuestBook.Thanks>(cluster.Nodes[entry % 3], new GuestBook.Write(entry));
                return ValueSequence.Empty;
            });
        }

        await faults;
        await cluster.RecoverAsync();
        await cluster.MustHaveNoProblemsAsync();
        await history.TryAsync("book", SetInput.Read(), async () =>
        {
            var books = await Task.WhenAll(cluster.Nodes.Select(node => AskAsync<int[]>(node, new GuestBook.Read())));
            return ValueSequence.Of([.. books.SelectMany(entries => entries)]);
        });
        history.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement).MustHold();

        static Task<T> AskAsync<T>(TestedNode node, object request) =>
            ((HostedNode)node).System.ActorSelection("/user/book").Ask<T>(request, TimeSpan.FromSeconds(3));
    }
}
