using System.Runtime.CompilerServices;
using System.Text;
using ActorDist.Cluster.Tests.Registers;
using ActorDist.Cluster.Transactions;
using ActorDist.Cluster.Transactions.Refs;
using ActorDist.Core.Consensus;
using ActorDist.Core.Transactions;
using Xunit;

namespace ActorDist.Cluster.Tests.Transactions;

/// <summary>Transactions as C# code, on nodes of this process.</summary>
public sealed class TransactSpec(TransactSpec.Nodes nodes) : IClassFixture<TransactSpec.Nodes>
{
    private readonly string _name = $"t{Guid.NewGuid():N}";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ITransactions One => nodes.All["n1"].Transactions;

    private ITransactions Two => nodes.All["n2"].Transactions;

    [Fact]
    public async Task Concurrent_transfers_preserve_the_total()
    {
        var accounts = Enumerable.Range(0, 3).Select(i => One.Ref($"{_name}-{i}", 100L)).ToArray();
        var moves = Enumerable.Range(0, 40).Select(i => (i % 2 == 0 ? One : Two).TransactAsync(
            async tx =>
            {
                var (from, to) = (accounts[i % 3], accounts[(i + 1) % 3]);
                if (await tx.GetAsync(from) < 10)
                    return false;
                await tx.AlterAsync(from, value => value - 10);
                await tx.AlterAsync(to, value => value + 10);
                return true;
            },
            new TransactOptions { Timeout = TimeSpan.FromSeconds(60) },
            Cancel));
        Assert.Contains(true, await Task.WhenAll(moves));
        Assert.Equal(300, await Two.TransactAsync(async tx => await tx.GetAsync(accounts[0]) + await tx.GetAsync(accounts[1]) + await tx.GetAsync(accounts[2]), cancellation: Cancel));
    }

    [Fact]
    public async Task A_conflict_reruns_the_Commute_function_but_not_the_whole_transaction()
    {
        var (count, runs) = (One.Ref<long>(_name), 0);
        await One.TransactAsync(
            async tx =>
            {
                runs++;
                tx.Commute(count, value => value + 1);

                // Another transaction commits first.
                await Two.TransactAsync(other => other.AlterAsync(count, value => value + 10), cancellation: Cancel);
            },
            cancellation: Cancel);
        Assert.Equal((1, 11), (runs, await One.TransactAsync(tx => tx.GetAsync(count), cancellation: Cancel)));
        Assert.Equal("11", await TextAsync(_name));
    }

    [Fact]
    public async Task A_body_runs_again_if_a_value_that_it_read_has_changed()
    {
        var (source, runs) = (One.Ref<long>(_name), 0);
        var seen = await One.TransactAsync(
            async tx =>
            {
                var value = await tx.GetAsync(source);
                if (runs++ == 0)
                    await Two.TransactAsync(other => other.AlterAsync(source, before => before + 1), cancellation: Cancel);
                tx.Set(One.Ref<long>($"{_name}-copy"), value);
                return value;
            },
            cancellation: Cancel);
        Assert.Equal((2, 1), (runs, seen));
        Assert.Equal("1", await TextAsync($"{_name}-copy"));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    [InlineData(true, false, Isolation.None)]
    public async Task Snapshot_isolation_allows_write_skew_unless_the_read_uses_Ensure(
        bool ensures, bool isSkewed, Isolation isolation = Isolation.Snapshot)
    {
        var (a, b) = (One.Ref($"{_name}-a", true), One.Ref($"{_name}-b", true));
        var (options, first) = (new TransactOptions { Isolation = isolation }, true);
        await One.TransactAsync(
            async tx =>
            {
                var isOther = ensures ? await tx.EnsureAsync(b) : await tx.GetAsync(b);
                if (!await tx.GetAsync(a) || !isOther)
                    return;
                tx.Set(a, false);
                if (first)
                {
                    first = false;
                    await Two.TransactAsync(
                        async other =>
                        {
                            if (await other.GetAsync(a) && await other.GetAsync(b))
                                other.Set(b, false);
                        },
                        options,
                        Cancel);
                }
            },
            options,
            Cancel);
        Assert.Equal(isSkewed, await One.TransactAsync(async tx => !await tx.GetAsync(a) && !await tx.GetAsync(b), cancellation: Cancel));
    }

    [Fact]
    public async Task Retry_blocks_until_a_value_that_was_read_changes()
    {
        var stock = One.Ref<int>(_name);
        var taken = One.TransactAsync(
            async tx =>
            {
                if (await tx.GetAsync(stock) == 0)
                    await tx.RetryAsync();
                return await tx.AlterAsync(stock, value => value - 1);
            },
            new TransactOptions { Timeout = TimeSpan.FromMilliseconds(1) },
            Cancel);
        await Assert.ThrowsAsync<TimeoutException>(() => taken.WaitAsync(TimeSpan.FromMilliseconds(300), Cancel));
        await Two.TransactAsync(tx => { tx.Set(stock, 3); return Task.CompletedTask; }, cancellation: Cancel);
        Assert.Equal(2, await taken.WaitAsync(TimeSpan.FromSeconds(20), Cancel));
    }

    [Fact]
    public async Task A_keyed_transaction_applies_once_and_replays_its_first_result()
    {
        var (stock, order) = (One.Ref(_name, 1), new TransactOptions { Name = $"order {_name}" });
        async Task<string> BuyAsync(ITransaction tx) => await tx.GetAsync(stock) == 0
            ? throw new InvalidOperationException("sold out")
            : $"{await tx.AlterAsync(stock, value => value - 1)} left";

        Assert.Equal("0 left", await One.TransactAsync(BuyAsync, order, Cancel));
        Assert.Equal("0 left", await Two.TransactAsync(BuyAsync, order, Cancel));
        Assert.Equal("0", await TextAsync(_name));
        await Assert.ThrowsAsync<InvalidOperationException>(() => Two.TransactAsync(BuyAsync, new TransactOptions { Name = $"other {_name}" }, Cancel));
        var found = await Two.FindAsync(order.Name);
        Assert.Equal((OutcomeKind.Done, true), (found!.Outcome, found.IsRepeated));
        Assert.Null(await Two.FindAsync($"other {_name}"));
    }

    [Fact]
    public async Task A_body_that_throws_or_is_cancelled_writes_nothing()
    {
        var value = One.Ref<string>(_name, "");
        await Assert.ThrowsAsync<InvalidOperationException>(() => One.TransactAsync(tx => { tx.Set(value, "never"); throw new InvalidOperationException("no"); }, cancellation: Cancel));
        using var cancelled = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => One.TransactAsync(
            async tx =>
            {
                tx.Set(value, "never");
                await cancelled.CancelAsync();
            },
            cancellation: cancelled.Token));
        Assert.Null(await TextAsync(_name));
    }

    /// <summary>The example of docs/use/transactions.md.</summary>
    [Fact]
    public async Task A_tuple_is_stored_and_replayed_whole()
    {
        var (pair, options) = (One.Ref(_name, (Count: 0, Owner: "")), new TransactOptions { Name = _name });
        foreach (var node in new[] { One, Two })
            Assert.Equal((1, "a"), await node.TransactAsync(tx => tx.AlterAsync(pair, old => (old.Count + 1, "a")), options, Cancel));

        Assert.Equal((1, "a"), await Two.TransactAsync(tx => tx.GetAsync(pair), cancellation: Cancel));
    }

    [Fact]
    public Task A_null_string_is_not_stored_as_text() => Assert.ThrowsAsync<ArgumentNullException>(
        () => One.TransactAsync(tx => tx.AlterAsync(One.Ref<string?>(_name), _ => null), cancellation: Cancel));

    [Fact]
    public async Task A_cancellation_after_an_unconfirmed_commit_is_unknown()
    {
        using var cancellation = new CancellationTokenSource();
        var error = await Assert.ThrowsAsync<TransactException>(() => new LostCommitReply(One, cancellation).TransactAsync(
            tx => tx.AlterAsync(One.Ref<long>(_name), count => count + 1), new TransactOptions { Name = _name }, cancellation.Token));

        Assert.Equal((OutcomeKind.Unknown, "1"), (error.Outcome, await TextAsync(_name)));
    }

    [Fact]
    public async Task The_example_of_the_manual_does_what_it_says()
    {
        Assert.True(await TransferExample.TransferAsync(nodes.All["n1"].Transactions, $"{_name}-checking", $"{_name}-savings", 30, $"order {_name}", Cancel));
        Assert.Equal(("70", "30"), (await TextAsync($"{_name}-checking"), await TextAsync($"{_name}-savings")));
        var manual = Plain(await File.ReadAllTextAsync(Path.Combine(Folder(), "../../../docs/use/transactions.md"), Cancel));
        var example = Plain(await File.ReadAllTextAsync(Path.Combine(Folder(), "TransferExample.cs"), Cancel));
        var begin = manual.IndexOf("```csharp", StringComparison.Ordinal) + "```csharp".Length;
        Assert.Contains(manual[begin..manual.IndexOf("```", begin, StringComparison.Ordinal)], example, StringComparison.Ordinal);

        static string Folder([CallerFilePath] string file = "") => Path.GetDirectoryName(file)!;
        static string Plain(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
    }

    private async Task<string?> TextAsync(string register) =>
        await nodes.All["n1"].Registers.GetAsync(register) is { IsOk: true } found ? Encoding.UTF8.GetString(found.Value.Span) : null;

    /// <summary>Two nodes that the tests of a class share.</summary>
    public sealed class Nodes : IAsyncLifetime
    {
        internal RegisterNodes All { get; private set; } = null!;

        public async ValueTask InitializeAsync() => All = await RegisterNodes.StartAsync(2, CancellationToken.None);

        public ValueTask DisposeAsync() => All.DisposeAsync();
    }

    private sealed class LostCommitReply(ITransactions inner, CancellationTokenSource caller) : ITransactions
    {
        public Task<TransactionAnswer?> FindAsync(string name) => inner.FindAsync(name);

        public async Task<TransactionAnswer> ExecuteAsync(TransactionRequest request)
        {
            var answer = await inner.ExecuteAsync(request);
            if (request.Name is null)
                return answer;
            await caller.CancelAsync();
            return TransactionClient.Unknown;
        }
    }
}
