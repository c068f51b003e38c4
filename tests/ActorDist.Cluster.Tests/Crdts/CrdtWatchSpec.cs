using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

public sealed class CrdtWatchSpec : IAsyncLifetime
{
    private const int Elements = 100;

    private readonly TemporaryDirectory _directory = new();
    private CrdtNode? _node;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private ICrdts Crdts => _node!.Crdts;

    public async ValueTask InitializeAsync()
    {
        _node = await CrdtNode.StartAsync("n1", _directory.Path, "300ms", Cancel);
        await _node.JoinAsync(seed: null, Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await StopNodeAsync();
        _directory.Dispose();
    }

    [Fact]
    public async Task A_watch_shows_only_sets_that_the_node_has_had()
    {
        foreach (var type in CrdtTypes.All.OfType<ReplicatedDataType>().Where(type => type.Parts > 1))
        {
            var name = new CrdtName(type, type.Name);
            await AddAsync(name, 1);
            await using var views = Crdts.WatchAsync(name, Cancel).GetAsyncEnumerator(Cancel);
            Assert.True(await views.MoveNextAsync());

            for (var number = 2; number <= Elements; number++)
                await AddAsync(name, number);

            // The elements were added in order, so a set of n elements must have the first n.
            for (var count = 1; count < Elements;)
            {
                Assert.True(await views.MoveNextAsync());
                var shown = ((JsonArray)views.Current.Value!).Select(element => (string)element!).ToList();
                count = shown.Count;
                var written = Enumerable.Range(1, count).Select(number => $"e{number}").Order(StringComparer.Ordinal);
                Assert.Equal(written, shown, StringComparer.Ordinal);
            }
        }
    }

    [Fact]
    public async Task A_stopping_node_does_not_report_a_deletion()
    {
        var name = new CrdtName(CrdtTypes.Named("gset"), "hosts");
        await AddAsync(name, 1);
        await using var views = Crdts.WatchAsync(name, Cancel).GetAsyncEnumerator(Cancel);
        Assert.True(await views.MoveNextAsync());

        await StopNodeAsync();

        await Assert.ThrowsAsync<CrdtUnansweredException>(async () => await views.MoveNextAsync());
    }

    private Task<CrdtOutcome> AddAsync(CrdtName name, int number) =>
        Crdts.ChangeAsync(name, CrdtUpdates.Numbered(name.Type, number), CrdtLevel.Local, Cancel);

    private async Task StopNodeAsync()
    {
        if (_node is { } node)
            await node.DisposeAsync();
        _node = null;
    }
}
