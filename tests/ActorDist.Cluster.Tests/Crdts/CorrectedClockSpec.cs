using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>
/// The nodes do not gossip, so their local updates are concurrent. Operation-based types are left out, because they are given no clock.
/// </summary>
[FullTier]
public sealed class CorrectedClockSpec : IAsyncLifetime
{
    private readonly CrdtNodes _nodes = new() { Gossip = "1h" };

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static IEnumerable<ReplicatedDataType> Types => CrdtTypes.All.OfType<ReplicatedDataType>();

    public ValueTask InitializeAsync() => _nodes.InitializeAsync();

    public ValueTask DisposeAsync() => _nodes.DisposeAsync();

    [Fact]
    public async Task After_a_clock_is_corrected_new_keys_resolve_conflicts_as_before()
    {
        var before = await ConflictsAsync("before");

        _nodes.ClockOf("n1").Skew = TimeSpan.FromHours(1);
        await ConflictsAsync("skewed");
        _nodes.ClockOf("n1").Skew = TimeSpan.Zero;

        Assert.Empty((await ConflictsAsync("after")).Except(before, StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_write_replaces_what_its_node_has_seen_even_if_the_clock_went_back()
    {
        var expected = await SequencesAsync("steady", TimeSpan.Zero);

        Assert.Empty((await SequencesAsync("corrected", TimeSpan.FromHours(1))).Except(expected, StringComparer.Ordinal));
    }

    /// <summary>An update that contradicts the first of <see cref="CrdtUpdates.Numbered"/>, if the type has one.</summary>
    private static CrdtChange Opposite(CrdtType type) => type.Name is "lww-set"
        ? CrdtUpdates.Of(type, "remove", 1)
        : CrdtUpdates.Numbered(type, 2);

    private async Task<List<string>> ConflictsAsync(string prefix)
    {
        // The order of concurrent insertions depends on their random IDs.
        var names = Types.Where(type => type.Name is not "text").Select(type => new CrdtName(type, $"{prefix}-{type.Name}")).ToList();
        foreach (var name in names)
            await _nodes["n1"].ChangeAsync(name, CrdtUpdates.Numbered(name.Type, 1), CrdtLevel.Local, Cancel);

        var written = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        await Eventually.HoldsAsync(() => DateTimeOffset.UtcNow.ToUnixTimeMilliseconds() > written);
        List<string> values = [];
        foreach (var name in names)
        {
            await _nodes["n2"].ChangeAsync(name, Opposite(name.Type), CrdtLevel.Local, Cancel);
            values.Add(await ReadAsync(name, CrdtLevel.All));
        }

        return values;
    }

    private async Task<List<string>> SequencesAsync(string prefix, TimeSpan firstSkew)
    {
        List<string> values = [];
        foreach (var name in Types.Select(type => new CrdtName(type, $"{prefix}-{type.Name}")))
        {
            _nodes.ClockOf("n1").Skew = firstSkew;
            await _nodes["n1"].ChangeAsync(name, CrdtUpdates.Numbered(name.Type, 1), CrdtLevel.Local, Cancel);
            _nodes.ClockOf("n1").Skew = TimeSpan.Zero;
            await _nodes["n1"].ChangeAsync(name, Opposite(name.Type), CrdtLevel.Local, Cancel);
            values.Add(await ReadAsync(name, CrdtLevel.Local));
        }

        return values;
    }

    private async Task<string> ReadAsync(CrdtName name, CrdtLevel level) =>
        $"{name.Type.Name}: {(await _nodes["n1"].GetAsync(name, level, Cancel)).Value?.ToJsonString()}";
}
