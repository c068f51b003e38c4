using ActorDist.Testbed;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Replies;
using ActorDist.Verification.Workloads.Sets;
using Akka.Actor;
using Akka.Hosting;
using Xunit;

namespace Shop.Tests;

/// <summary>Over two minutes of the whole shop with Akka's default timeouts, through a partition and a crash.</summary>
[Trait("tier", "full")]
public sealed class SimulatedShopTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);
    private static readonly string[] Pages = [.. Enumerable.Range(0, 9).Select(page => $"page {page}")];

    [SimulatedFact(Seeds = 2)]
    public async Task The_fixed_shop_passes_all_checks()
    {
        var (visits, bills, guests) = await RunAsync(options => options);
        visits.MustHold();
        bills.MustHold();
        guests.MustHold();
    }

    [SimulatedFact]
    public async Task Visits_in_memory_are_lost() =>
        ShopCluster.Expect(isWrong: true, (await RunAsync(options => options with { ForgetsVisits = true })).Visits);

    [SimulatedFact]
    public async Task Auto_downing_gives_two_bills_one_number() =>
        ShopCluster.Expect(isWrong: true, (await RunAsync(options => options with { GoesOnAlone = true })).Bills);

    [SimulatedFact]
    public async Task Replying_before_saving_loses_an_entry() =>
        ShopCluster.Expect(isWrong: true, (await RunAsync(options => options with { ThanksFirst = true })).Guests);

    private static async Task<(Judgement Visits, Judgement Bills, Judgement Guests)> RunAsync(Func<ShopOptions, ShopOptions> change)
    {
        await using var shop = await TestedCluster.StartAsync(
            3, (services, node) => services.AddAkka("shop", akka => akka.AddShop(change(OptionsOf(node)))));
        await shop.WaitUntilUpAsync();
        var (visits, guests) = (shop.Record<SetInput, ValueSequence>(), shop.Record<SetInput, ValueSequence>());
        var bills = shop.Record<string, string>();
        var (next, isOpen) = (0, true);
        var customers = Task.WhenAll(shop.Nodes.SelectMany(node => new[] { VisitAsync, BillAsync, SignAsync }.Select(each => RepeatAsync(node, each))));

        // The cash desk and the shard coordinator run on n1. The seed decides every random number.
        await WaitAsync(5, 15);
        await shop.PartitionAsync("n1");
        await WaitAsync(55, 65);
        await shop.RecoverAsync();
        await WaitAsync(20, 30);

        // The worst moment for a crash is right after an acknowledgement.
        var victim = shop.Nodes[Random.Shared.Next(3)];
        Assert.True(await SignAsync(victim));
        await shop.KillAsync(victim.Name);
        await WaitAsync(1, 40);
        await shop.RecoverAsync();
        await WaitAsync(40, 45);
        isOpen = false;
        await customers;

        // The split-brain resolver may have downed a node since the last restart.
        await shop.RecoverAsync();
        await RetryAsync(() => BillAsync(victim));
        await RetryAsync(() => ReadAsync(visits, Pages.Select(page => AskAsync<Visits, long[]>(victim, new Visits.Read(page)))));
        await RetryAsync(() => ReadAsync(guests, shop.Nodes.Select(async node =>
            Array.ConvertAll(await AskAsync<GuestBook, int[]>(node, new GuestBook.Read()), entry => (long)entry))));
        return (NothingLost(visits), bills.JudgeBy(new UniqueIdJudge().Judge), NothingLost(guests));

        Task<bool> BillAsync(TestedNode node) => bills.TryAsync("bill", "bill", () => AskAsync<CashDesk, string>(node, new CashDesk.Bill()));

        Task<bool> VisitAsync(TestedNode node) =>
            AddAsync(visits, ++next, visitor => AskAsync<Visits, int>(node, new Visits.Visit(Pages[visitor % Pages.Length], visitor)));

        Task<bool> SignAsync(TestedNode node) =>
            AddAsync(guests, ++next, entry => AskAsync<GuestBook, GuestBook.Thanks>(node, new GuestBook.Write(entry)));

        async Task RepeatAsync(TestedNode node, Func<TestedNode, Task<bool>> request)
        {
            for (; isOpen; await WaitAsync(0, 4))
                await request(node);
        }
    }

    /// <summary>n1 forms a cluster only if no other node is running. Otherwise a restart would create a second cluster.</summary>
    private static ShopOptions OptionsOf(TestedNode node)
    {
        var others = node.Cluster.Nodes.Except([node]).ToArray();
        var seeds = node == node.Cluster.First && !others.Any(other => other.IsThere) ? [node] : others;
        var database = Path.Combine(node.Cluster.First.Folder, "journal.db");
        return new ShopOptions(node.Port, string.Join(',', seeds.Select(seed => TestedNode.AddressOf("shop", seed))), database)
        {
            DefaultTimeouts = true,
        };
    }

    private static Task WaitAsync(int leastSeconds, int mostSeconds) => Task.Delay(Random.Shared.Next(1000 * leastSeconds, 1000 * mostSeconds));

    private static Task<TReply> AskAsync<TActor, TReply>(TestedNode node, object request) =>
        ActorRegistry.For(((HostedNode)node).System).Get<TActor>().Ask<TReply>(request, Timeout);

    private static Task<bool> AddAsync(Recording<SetInput, ValueSequence> set, int value, Func<int, Task> add) =>
        set.TryAsync("set", SetInput.Add(value), async () =>
        {
            await add(value);
            return ValueSequence.Empty;
        });

    private static Task<bool> ReadAsync(Recording<SetInput, ValueSequence> set, IEnumerable<Task<long[]>> parts) =>
        set.TryAsync("set", SetInput.Read(), async () => ValueSequence.Of([.. (await Task.WhenAll(parts)).SelectMany(part => part)]));

    /// <summary>If no attempt is answered, the verdict is unknown.</summary>
    private static async Task RetryAsync(Func<Task<bool>> request)
    {
        for (var attempt = 0; attempt < 30 && !await request(); attempt++)
            await WaitAsync(1, 2);
    }

    private static Judgement NothingLost(Recording<SetInput, ValueSequence> set) =>
        set.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement);
}
