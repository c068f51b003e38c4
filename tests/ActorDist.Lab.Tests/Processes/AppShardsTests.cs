using ActorDist.Harness.Clients;
using ActorDist.Lab.Timelines;
using ActorDist.Management.Timelines;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

public sealed class AppShardsTests
{
    private readonly AppShards _shards = new();
    private readonly Timeline _timeline = new();
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch;

    [Fact]
    public void A_restarted_node_does_not_get_the_shards_of_its_last_process()
    {
        Report("n1:0", "n2:1,2");

        Report("n1:0");
        Assert.Equal(new ShardHome("n2", IsGone: false), _shards.Homes["cart/1"]);

        Report("n1:0", "n2:");
        Assert.Equal(new ShardHome("n2", IsGone: true), _shards.Homes["cart/1"]);
        Assert.Equal(["cart/0"], _timeline.Shards.Keys, StringComparer.Ordinal);

        Report("n1:0,1", "n2:2");
        Assert.Equal(new ShardHome("n2", IsGone: false), _shards.Homes["cart/2"]);
        Assert.Equal("1 shard from n2 to n1", _timeline.Steps[^1].Text);
    }

    [Fact]
    public void A_shard_that_two_nodes_list_stays_with_its_owner()
    {
        Report("n1:", "n2:0");

        Report("n1:0", "n2:0");

        Assert.Equal("n2", _shards.Homes["cart/0"].Node);
        Assert.Empty(_timeline.Steps);
    }

    [Fact]
    public void An_exchange_of_shards_is_told_for_each_direction()
    {
        Report("n2:0,1", "n3:2");

        Report("n2:2", "n3:0,1");

        Assert.Equal("2 shards from n2 to n3, and 1 shard from n3 to n2", _timeline.Steps[^1].Text);
    }

    /// <summary>Each word is one node's report, such as n1:0,1.</summary>
    private void Report(params string[] words)
    {
        _now = _now.AddMinutes(1);
        var reports = words.Select(word => word.Split([':', ','], StringSplitOptions.RemoveEmptyEntries))
            .Select(parts => new AppReport(parts[0], ["cart"], [.. parts.Skip(1).Select(id => new AppReport.Hosted("cart", id, 1))], []));
        foreach (var line in _shards.Update([.. reports.Select(report => new HeardReport(default, report, _now))], _now, "n1"))
            _timeline.Add(line);
        _timeline.Advance(_now);
    }
}
