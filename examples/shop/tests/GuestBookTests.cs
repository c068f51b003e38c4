using ActorDist.Testbed;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using Akka.Actor;
using Akka.Configuration;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Shop.Tests;

[Collection("one cluster at a time")]
[Trait("tier", "full")]
public sealed class GuestBookTests
{
    /// <summary>Acknowledged entries survive a crash. The shop runs as a separate process so that it can be killed.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Whoever_was_thanked_is_in_the_book(bool thanksFirst)
    {
        await using var shop = await TestedCluster.StartProcessesAsync(
            1, typeof(ShopOptions).Assembly.Location,
            node => [$"{node.Port}", TestedNode.AddressOf("shop", node), Path.Combine(node.Folder, "book.db"), .. thanksFirst ? ["--thanks-first"] : Array.Empty<string>()]);
        using var guests = ActorSystem.Create("guests", ConfigurationFactory.ParseString("""
            akka { loglevel = OFF, actor.provider = remote, remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 } }
            """));
        var book = guests.ActorSelection($"{shop.First.Address}/user/guest-book");
        var entries = shop.Record<SetInput, ValueSequence>();

        using var bound = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var lastEntry = 0;
        await WriteUntilAsync(() => entries.Answered >= 200);

        // Locking the database stalls the journal, so the crash always finds entries that are not saved yet.
        await using (var database = new SqliteConnection($"Data Source={Path.Combine(shop.First.Folder, "book.db")};Pooling=false"))
        {
            await database.OpenAsync(bound.Token);
            await using var writeLock = await database.BeginTransactionAsync(bound.Token);
            var (thanked, sent) = (entries.Answered, lastEntry);
            await WriteUntilAsync(() => thanksFirst ? entries.Answered > thanked : lastEntry > sent);
            await shop.KillAsync("n1");
        }

        await shop.StartAsync("n1");
        while (!await entries.TryAsync("book", SetInput.Read(), ReadAsync))
            await Task.Delay(100, bound.Token);

        ShopCluster.Expect(thanksFirst, entries.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement));

        Task WriteUntilAsync(Func<bool> isDone) => Task.WhenAll(Enumerable.Range(0, 8).Select(_ => WriteAsync(isDone)));

        async Task WriteAsync(Func<bool> isDone)
        {
            while (!isDone())
            {
                bound.Token.ThrowIfCancellationRequested();
                var entry = Interlocked.Increment(ref lastEntry);
                await entries.TryAsync("book", SetInput.Add(entry), async () =>
                {
                    await book.Ask<GuestBook.Thanks>(new GuestBook.Write(entry), ShopCluster.Patience);
                    return ValueSequence.Empty;
                });
            }
        }

        async Task<ValueSequence> ReadAsync() => ValueSequence.Of(Array.ConvertAll(await book.Ask<int[]>(new GuestBook.Read(), ShopCluster.Patience), entry => (long)entry));
    }
}
