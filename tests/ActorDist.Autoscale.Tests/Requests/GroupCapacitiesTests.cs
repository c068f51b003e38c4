using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Expiry;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using Xunit;
using ModelNode = ActorDist.Autoscale.Tests.Requests.ModelCluster.Node;

namespace ActorDist.Autoscale.Tests.Requests;

public sealed class GroupCapacitiesTests
{
    private const int Duration = 3000;

    private readonly ModelCluster _cluster = new(1);
    private readonly ModelNode _node;

    public GroupCapacitiesTests() => _node = new ModelNode(_cluster);

    [Fact]
    public void A_listing_reads_each_group_once_and_no_request()
    {
        for (var i = 0; i < 50; i++)
            Submit($"r{i}", $"g{i % 2}", 1);

        Assert.Equal(2, CostOfListing());
        Assert.Equal([("g0", 25, 25), ("g1", 25, 25)], List());
    }

    [Fact]
    public void A_group_has_one_row_under_its_current_name()
    {
        var web = RequestModelTests.Create(_cluster, "acme", "web");
        Submit("bare", "web", 1);
        Submit("with-tenant", "acme/web", 2);
        Submit("by-id", web, 4);
        _cluster.Run(() => _node.RenameAsync(web, "www"));
        Submit("renamed", "acme/www", -2);
        Submit("slash", "default/a/b", 1);

        Assert.Equal([("acme/www", 4, 5), ("default/a/b", 1, 1)], List());
    }

    [Fact]
    public void Unused_and_deleted_groups_are_not_listed()
    {
        RequestModelTests.Create(_cluster, "acme", "unused");
        var deleted = RequestModelTests.Create(_cluster, "acme", "deleted");
        var deleting = RequestModelTests.Create(_cluster, "acme", "deleting");
        Submit("r1", deleted, 1);
        Submit("r2", deleting, 1);
        _cluster.After(0, () => _ = RequestModelTests.DeleteAsync(_node, deleted));
        _cluster.Run(() => _node.Groups.DecideAsync(deleting, key: null, stamp => new GroupCommand.Delete(stamp, Force: true)));

        Assert.Empty(List());
    }

    [Fact]
    public void Retries_and_rejections_do_not_count_but_a_request_at_a_size_limit_does()
    {
        var web = RequestModelTests.Create(_cluster, "default", "web");
        Submit("grow", web, 2);
        Submit("grow", web, 2);
        Submit("too-far", web, -5);
        Submit("no-change", web, -1);
        _cluster.Run(() => _node.Groups.DecideAsync(web, key: null, stamp => new GroupCommand.Pause(stamp)));
        var rejected = _cluster.Run(() => _node.Store.WriteAsync(new ScalingEffect("paused", web, 8)));

        Assert.Equal(EffectWriteStatus.Refused, rejected.Status);
        Assert.Equal([("web", 3, -4)], List());
    }

    [Fact]
    public void A_change_that_is_sent_through_both_routes_counts_once()
    {
        var web = RequestModelTests.Create(_cluster, "default", "web");
        Scale("command-first", web, 1);
        Submit("command-first", web, 1);
        Submit("request-first", web, 2);
        Scale("request-first", web, 2);
        Scale("command-only", web, 4);

        Assert.Equal([("web", 3, 7)], List());
    }

    [Fact]
    public void An_expired_request_stays_in_the_totals()
    {
        Submit("old", "web", 2);
        var key = RequestTargetStateMachine.KeyOf("old");
        var version = _cluster.Run(() => _node.ExecuteAsync(key, RequestTargetStateMachine.Get(), default)).Outcome.Version!.Value;
        _cluster.Run(() => _node.ExecuteAsync(key, RequestRemoval.At(version), default));

        Assert.Equal(EffectRead.Absent, _cluster.Run(() => _node.Store.ReadAsync("old")));
        Assert.Equal([("web", 1, 2)], List());
    }

    [Fact]
    public void The_records_are_summed_once_if_old_data_has_no_totals_or_outdated_ones()
    {
        var released = new ModelNode(_cluster) { RecordsApart = true };
        for (var round = 1; round <= 2; round++)
        {
            _cluster.UncountedRate = 1;
            _cluster.Run(() => released.Store.WriteAsync(new ScalingEffect($"released-{round}", "web", 1)));
            _cluster.UncountedRate = 0;
            Submit($"upgraded-{round}", "web", 2);

            Assert.Equal([("web", 2 * round, 3 * round)], List());
            Assert.Equal(1, CostOfListing());
            Assert.Equal([("web", 2 * round, 3 * round)], List());
        }
    }

    [Fact]
    public void A_listing_after_an_upgrade_includes_every_page_of_groups_and_requests()
    {
        const int Groups = 130, RequestsEach = 4;
        _cluster.UncountedRate = 1;
        for (var i = 0; i < Groups * RequestsEach; i++)
            Submit($"r{i}", $"g{i % Groups}", 1);
        _cluster.UncountedRate = 0;

        var rows = List();
        Assert.Equal(Groups, rows.Count);
        Assert.All(rows, row => Assert.Equal(RequestsEach, row.Requests));
    }

    [Fact]
    public void Scale_calls_during_the_first_sum_are_counted_and_do_not_make_the_next_listing_sum_again()
    {
        const int Calls = 30;
        var web = RequestModelTests.Create(_cluster, "default", "web");
        _cluster.UncountedRate = 1;
        Submit("released", web, 1);
        _cluster.UncountedRate = 0;

        _cluster.After(0, () => _ = _node.Capacities.ListAsync());
        _cluster.Run(ScaleRepeatedlyAsync);

        Assert.Equal(1, CostOfListing());
        Assert.Equal([("web", 1 + Calls, 1 + (2 * Calls))], List());

        async Task<bool> ScaleRepeatedlyAsync()
        {
            for (var i = 0; i < Calls; i++)
                await _node.Groups.DecideAsync(web, $"call-{i}", stamp => new GroupCommand.Scale(stamp, 2));
            return true;
        }
    }

    [Fact]
    public void A_listing_fails_if_a_group_cannot_be_read()
    {
        Submit("r1", "web", 1);
        var cutOff = new ModelNode(_cluster) { Fails = _ => true };

        Assert.Throws<QuorumUnavailableException>(() => _cluster.Run(cutOff.Capacities.ListAsync));
    }

    [Fact]
    public void The_totals_are_exact_with_old_data_crashes_late_messages_and_restores()
    {
        for (var seed = 0; seed < 60; seed++)
            RunSeed(seed);
    }

    /// <summary>The first part of the run writes old data. Listings, which fill the gaps, race with the requests.</summary>
    private static void RunSeed(int seed)
    {
        var cluster = new ModelCluster(seed) { UncountedRate = seed % 2 == 0 ? 1 : 0.3 };
        var random = cluster.Random;
        var web = RequestModelTests.Create(cluster, "acme", "web");
        ModelNode[] nodes = [.. Enumerable.Range(0, 4).Select(_ => Start(recordsApart: random.Next(2) == 0))];
        HashSet<string> acknowledged = [];
        List<(int Least, long Listed, int Most)> listings = [];
        cluster.FaultRate = 0.03 * random.NextDouble();
        for (var i = 0; i < 60; i++)
        {
            var effect = new ScalingEffect($"r{i}", web, random.Next(1, 9));
            for (var copies = random.Next(1, 3); copies > 0; copies--)
                cluster.After(random.Next(Duration), () => _ = SubmitAsync(nodes[random.Next(nodes.Length)], effect));
        }

        for (var i = 0; i < 30; i++)
        {
            cluster.After(random.Next(Duration), () => Crash(random.Next(nodes.Length)));
            cluster.After(random.Next(Duration), () => _ = ListAsync());
        }

        Action? restore = null;
        cluster.After(random.Next(Duration), () => cluster.UncountedRate = 0);
        cluster.After(random.Next(Duration), () => restore = cluster.Backup());
        cluster.Run();

        cluster.FaultRate = 0;
        Assert.All(listings, listing => Assert.InRange(listing.Listed, listing.Least, listing.Most));
        AssertExact();
        restore!();
        AssertExact();

        ModelNode Start(bool recordsApart = false) =>
            new(cluster) { RecordsApart = recordsApart, SkewMs = seed % 3 * random.Next(-1000, 1000) };

        void Crash(int index)
        {
            nodes[index].IsCrashed = true;
            nodes[index] = Start();
        }

        async Task SubmitAsync(ModelNode node, ScalingEffect effect)
        {
            if (random.Next(5) == 0)
                await node.MarkAsKeyAsync(effect.RequestId);
            if ((await node.Store.WriteAsync(effect)).Status == EffectWriteStatus.Written)
                acknowledged.Add(effect.RequestId);
        }

        // A listing that meets a fault throws, and so adds nothing.
        async Task ListAsync()
        {
            var least = acknowledged.Count;
            var groups = await Start().Capacities.ListAsync();
            listings.Add((least, groups.Sum(group => group.Totals.Requests), cluster.Applied.Count));
        }

        void AssertExact()
        {
            var applied = new RequestTotals(cluster.Applied.Count, cluster.Applied.Sum(one => one.Change));
            var listed = cluster.Run(Start().Capacities.ListAsync).Select(group => group.Totals).SingleOrDefault();
            var stored = cluster.Run(() => Start().Groups.Store.Reads.ReadAsync(web))!.Totals;
            Assert.Equal((seed, applied, applied), (seed, listed, stored));
        }
    }

    private void Submit(string id, string group, int change) => Assert.Equal(
        EffectWriteStatus.Written, _cluster.Run(() => _node.Store.WriteAsync(new ScalingEffect(id, group, change))).Status);

    private void Scale(string key, string group, int change) => Assert.Equal(
        OutcomeKind.Done, _cluster.Run(() => _node.Groups.DecideAsync(group, key, stamp => new GroupCommand.Scale(stamp, change))).Kind);

    private List<(string Name, long Requests, long Capacity)> List() =>
        [.. _cluster.Run(_node.Capacities.ListAsync).Select(group => (group.Name, group.Totals.Requests, group.Totals.Capacity))];

    private int CostOfListing()
    {
        var before = _cluster.Operations;
        List();
        return _cluster.Operations - before;
    }
}
