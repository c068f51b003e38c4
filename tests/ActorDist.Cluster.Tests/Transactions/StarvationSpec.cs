using System.Globalization;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Cluster.Transactions;
using ActorDist.Cluster.Transactions.Refs;
using ActorDist.Core.Consensus;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

/// <summary>An operation must not starve while other clients keep changing its registers.</summary>
[FullTier]
public sealed class StarvationSpec(StarvationSpec.Nodes nodes) : IClassFixture<StarvationSpec.Nodes>
{
    private const int Pairs = 4;
    private const int Times = 4;
    private const long Much = 1_000_000;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);
    private readonly string _name = $"s{Guid.NewGuid():N}";

    private string[] Keys => [.. Enumerable.Range(0, 2 * Pairs).Select(i => $"{_name}-{i}")];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task A_read_is_consistent_under_contention(bool othersArePlain) => AmongOthersAsync(othersArePlain, added: 0, async node =>
    {
        var read = await RunAsync(node, Keys.Select(key => $"get {key}"));
        Assert.Equal((OutcomeKind.Done, null), (read.Outcome, read.Error));
        if (!othersArePlain)
            Assert.All(read.Responses.Chunk(2), pair => Assert.Equal(pair[0].Value.Span, pair[1].Value.Span));
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task A_write_commits_under_contention(bool othersArePlain) => AmongOthersAsync(othersArePlain, Times, async node =>
        Assert.Null((await RunAsync(node, Keys.Select(key => $"incr {key} {Much}"))).Error));

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task A_transaction_delegate_commits_under_contention(bool commutes) =>
        AmongOthersAsync(arePlain: true, Times, node => nodes.All[node].Transactions.TransactAsync(
            async tx =>
            {
                foreach (var account in Keys.Select(key => nodes.All[node].Transactions.Ref<long>(key)))
                {
                    if (commutes)
                        tx.Commute(account, value => value + Much);
                    else
                        await tx.AlterAsync(account, value => value + Much);
                }
            },
            new TransactOptions { Timeout = Patience },
            TestContext.Current.CancellationToken));

    [Fact]
    public Task Plain_operations_do_not_starve() => AmongOthersAsync(arePlain: false, Times, node => Task.WhenAll(Keys.Select(async key =>
    {
        Assert.Equal(OutcomeKind.Done, (await nodes.All[node].Registers.GetAsync(key)).Outcome);
        Assert.Equal(OutcomeKind.Done, (await nodes.All[node].Registers.IncrementAsync(key, Much)).Outcome);
    })));

    /// <summary>
    /// Runs the action on each node in turn, while both nodes keep adding 1 to all registers. Then checks how often the action has
    /// added its large amount to each.
    /// </summary>
    private async Task AmongOthersAsync(bool arePlain, int added, Func<string, Task> act)
    {
        using var enough = new CancellationTokenSource();
        Task[] others = [.. from keys in Keys.Chunk(arePlain ? 1 : 2) from i in Enumerable.Range(0, 4) select KeepAddingAsync(Node(i), keys, enough.Token)];
        try
        {
            for (var i = 0; i < Times; i++)
                await act(Node(i)).WaitAsync(2 * Patience, TestContext.Current.CancellationToken);
        }
        finally
        {
            await enough.CancelAsync();
            await Task.WhenAll(others);
        }

        var read = await RunAsync("n1", Keys.Select(key => $"get {key}"));
        Assert.Equal(Keys.Select(_ => (long)added), read.Responses.Select(one => long.Parse(one.Value.Span, CultureInfo.InvariantCulture) / Much));
    }

    private async Task KeepAddingAsync(string node, string[] keys, CancellationToken enough)
    {
        while (!enough.IsCancellationRequested)
            await RunAsync(node, keys.Select(key => $"incr {key} 1"));
    }

    private Task<TransactionAnswer> RunAsync(string node, IEnumerable<string> steps) =>
        nodes.All[node].Transactions.ExecuteAsync(new TransactionRequest([], TransactionText.Steps(string.Join(';', steps)), []));

    private static string Node(int i) => i % 2 == 0 ? "n1" : "n2";

    /// <summary>A starved operation exceeds any timeout. The usual one is so short that a busy machine exceeds it too.</summary>
    public sealed class Nodes : IAsyncLifetime
    {
        internal RegisterNodes All { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            All = await RegisterNodes.StartAsync(2, CancellationToken.None, RegisterNodes.Settings with { OperationTimeout = Patience });

        public ValueTask DisposeAsync() => All.DisposeAsync();
    }
}
