using ActorDist.Cluster.Health;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Akka.Util;
using Xunit;
using static ActorDist.Cluster.Health.HealthStatus;

namespace ActorDist.Cluster.Tests.Health;

public sealed class HealthChecksTests
{
    private const string DefaultQuorums = "quorum store with default r and w";
    private static readonly Member[] Members = [.. Enumerable.Range(1, 5).Select(i => new Member(ReplicaId.From((UInt128)i), $"n{i}"))];

    [Theory]
    [InlineData(5, 5, 2, "Ok")]
    [InlineData(5, 3, 0, "Warning")]
    [InlineData(5, 2, null, "Critical")]
    [InlineData(4, 4, 1, "Ok")]
    [InlineData(4, 2, null, "Critical")]
    [InlineData(1, 1, 0, "Warning")]
    [InlineData(3, 5, 1, "Ok")]
    public void Registers_count_a_majority_of_the_replica_set(int replicas, int up, int? tolerates, string status)
    {
        var finding = Find("registers", Up(up), Configuration.Stable(1, Members[..replicas]));
        Assert.Equal((tolerates, status), (finding.Tolerates, $"{finding.Status}"));
    }

    [Theory]
    [InlineData(true, "0", 5, 3)]
    [InlineData(true, "2", 5, 1)]
    [InlineData(false, "0", 4, 0)]
    [InlineData(false, "0", 3, null)]
    public void The_quorum_store_counts_fallbacks_only_if_they_may_answer(bool sloppy, string pw, int up, int? tolerates) =>
        Assert.Equal(tolerates, Find("quorum-store", Up(up), bucket: new() { Sloppy = sloppy, PW = QuorumSize.Parse(pw) }).Tolerates);

    [Theory]
    [InlineData(1, "n1", false)]
    [InlineData(1, "n2", true)]
    [InlineData(1, "n1 n2", true)]
    [InlineData(2, "n1 n2 n3 n4", false)]
    [InlineData(2, "n1 n2 n3 n4 n5", true)]
    [InlineData(3, "n1 n2 n3 n4 n5", false)]
    public void Bootstrap_warns_if_one_disk_or_a_minority_is_enough_for_a_second_cluster(int initial, string replicas, bool warns) =>
        Assert.Equal(warns, NodeChecks.Bootstrap("n1", initial, replicas.Split(' ')).Any());

    [Fact]
    public void Mixed_app_versions_are_named_with_their_nodes()
    {
        var old = AppVersion.Create("1.0.0");
        Assert.Empty(ClusterChecks.AppVersions([("n1", old), ("n2", AppVersion.Create("1.0.0"))]));

        var finding = Assert.Single(ClusterChecks.AppVersions([("n3", old), ("n2", AppVersion.Create("2.0.0")), ("n1", old)]));

        Assert.Equal(Warning, finding.Status);
        Assert.EndsWith("app-version differs: 1.0.0 on n1, n3; 2.0.0 on n2.", finding.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_replica_change_needs_both_majorities_and_names_the_node_that_blocks_it()
    {
        var joint = Configuration.Joint(2, Members[..3], Members[1..4]);
        Assert.Equal(0, Find("registers", Up(3), joint).Tolerates);
        Assert.Equal("The change to n2, n3, n4 is blocked by n4.", Find("replica-change", Up(3), joint).Message);
        Assert.Equal("The change to n2, n3, n4 is in progress.", Find("replica-change", Up(4), joint).Message);
    }

    [Fact]
    public void A_replica_is_unavailable_with_a_full_or_new_disk_but_available_with_another_version()
    {
        var nodes = Up(5);
        nodes[0] = nodes[0] with { Report = new("0", 0, 0, []) };
        nodes[1] = nodes[1] with { Report = new("1", 0, 0, [new(NodeChecks.Disk, Critical, "Full.", "Free it.")]) };
        nodes[2] = nodes[2] with { Disk = ReplicaId.From(99) };
        Assert.Equal(0, Find("registers", nodes).Tolerates);
        Assert.Equal("Run 'replicas replace -o n3'.", Find("nodes", nodes).Remedy);
        Assert.Equal((Warning, Ok), (Find("versions", nodes).Status, Find("versions", Up(5)).Status));
    }

    [Theory]
    [InlineData(-3000, 3000, "No skew above 500 ms was found.")]
    [InlineData(501, 600, "n2 is at least 501 ms ahead of n1.")]
    [InlineData(-900, -800, "n1 is at least 800 ms ahead of n2.")]
    public void A_slow_reply_is_not_clock_skew(long min, long max, string message) =>
        Assert.Equal(message, Find("clocks", [Up(1)[0], Up(2)[1] with { ClockOffset = (min, max) }]).Message);

    [Fact]
    public void A_node_without_a_cluster_is_critical() => Assert.Equal(Critical, Find("registers", [], Configuration.None).Status);

    [Fact]
    public void Limits_warn_before_they_are_reached()
    {
        Assert.Equal([Ok, Warning, Critical], [Budget(79), Budget(80), Budget(100)]);
        Assert.Equal([Ok, Warning], [NodeChecks.CrdtTombstones(100, 100).Status, NodeChecks.CrdtTombstones(101, 100).Status]);
        Assert.Equal([Ok, Warning, Critical, Ok, Warning], [Days(31, 365), Days(29, 365), Days(0, 365), Days(3, 7), Days(1, 7)]);
        Assert.Equal([Ok, Warning, Ok, Warning], [GiB(2, 20, 0), GiB(1, 20, 0), GiB(50, 1000, 0), GiB(50, 1000, 40)]);

        static HealthStatus Budget(int used) => NodeChecks.Hints(used, 100).Status;

        static HealthStatus GiB(long free, long total, long kept) => NodeChecks.FreeSpace(free << 30, total << 30, kept << 30).Status;

        static HealthStatus Days(int left, int life)
        {
            var end = DateTimeOffset.UnixEpoch;
            return NodeChecks.Certificate("It", end.AddDays(-life), end, end.AddDays(-left)).Status;
        }
    }

    [Theory]
    [InlineData(5, 5, true, "Ok", "Available: registers, scaling requests, quorum store, local CRDT access.")]
    [InlineData(4, 4, true, "Warning", "Available: registers, scaling requests, quorum store, local CRDT access.")]
    [InlineData(3, 3, true, "Warning", $"May fail: {DefaultQuorums}. Available: registers, scaling requests, local CRDT access.")]
    [InlineData(3, 5, true, "Warning", $"May fail: scaling requests, {DefaultQuorums}. Available: registers, local CRDT access.")]
    [InlineData(
        2, 2, false, "Critical", $"Unavailable: registers, scaling requests. May fail: {DefaultQuorums}. Available: local CRDT access.")]
    [InlineData(1, 2, false, "Critical", "Unavailable: registers, scaling requests, quorum store with default r and w. Available: local CRDT access.")]
    [InlineData(5, 5, false, "Warning", "Unknown: registers, scaling requests. Available: quorum store, local CRDT access.")]
    public void The_summary_counts_replicas_and_needs_a_real_read_to_agree(int up, int members, bool reads, string status, string services)
    {
        var replicas = Configuration.Stable(1, Members);
        SeenNode[] seen = [.. Members[..members].Select((member, i) => new SeenNode(member.Name, i < up ? "up" : SeenNode.Unreachable))];
        var findings = ClusterChecks.Of(Up(up), replicas, Members, new(), TimeSpan.FromSeconds(1));

        var summary = new Assessment("n1", seen, Up(up), replicas, [.. findings]) { Probe = new(reads, NotReady: null), StartCommand = "start" }.Summarize();

        Assert.Equal((status, $"{up} of 5 replicas are available. {services}"), ($"{summary.Status}", summary.Message));
        Assert.Equal(up < 5 ? "start" : null, summary.Commands.SingleOrDefault());
    }

    private static ExaminedNode[] Up(int count) =>
        [.. Members[..count].Select(member => new ExaminedNode(member.Name, member.Id, Answers: true, new("1", 0, 0, [])))];

    private static HealthFinding Find(string check, ExaminedNode[] nodes, Configuration? replicas = null, BucketOptions? bucket = null)
    {
        replicas ??= Configuration.Stable(1, Members);
        var findings = ClusterChecks.Of(nodes, replicas, replicas.Members, bucket ?? new(), TimeSpan.FromMilliseconds(500)).ToList();
        Assert.All(findings, finding => Assert.Equal(finding.Status == Ok, finding.Remedy is null));
        return Assert.Single(findings, finding => string.Equals(finding.Check, check, StringComparison.Ordinal));
    }
}
