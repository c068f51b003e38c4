using System.Numerics;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Registers.Reports;
using ActorDist.Cluster.Tests.Quorum;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Xunit;

namespace ActorDist.Cluster.Tests.Registers;

public sealed class ReplicaChangeRulesTests
{
    private const int Nodes = 6;
    private const uint All = (1u << Nodes) - 1;

    private static readonly Member[] Members = [.. Enumerable.Range(1, Nodes).Select(i => new Member(ReplicaId.From((UInt128)i), $"n{i}"))];

    /// <summary>Tries every change among six nodes, with every combination of silent ones.</summary>
    [Fact]
    public void A_change_is_accepted_exactly_if_every_replica_that_it_waits_for_answers()
    {
        for (var size = 1; size <= Nodes; size++)
        {
            for (var target = 1u; target <= All; target++)
            {
                var joint = Configuration.Joint(2, Members[..size], Select(Members, target));
                for (var live = 0u; live <= joint.All; live++)
                    Check(joint, live);
            }
        }
    }

    /// <summary>
    /// A write may be on any w disks. After an accepted removal it must be on w disks again, or a second removal could lose it.
    /// </summary>
    [Theory]
    [InlineData(3, 2)]
    [InlineData(3, 1)]
    [InlineData(3, 3)]
    [InlineData(2, 2)]
    [InlineData(1, 1)]
    [InlineData(5, 2)]
    public void An_accepted_removal_reads_a_copy_of_every_write_and_leaves_w_copies(int n, int w)
    {
        var store = StoreWith(new BucketOptions { N = n, W = QuorumSize.Of(w) });
        var old = Members[..5];
        var accepted = 0;
        for (var target = 1u; target <= All; target++)
        {
            var joint = Configuration.Joint(2, old, Select(Members, target));
            var removed = old.Except(joint.New).ToList();
            for (var live = 0u; live <= All && removed.Count > 0; live++)
            {
                var answering = Select(Members, live);
                if (new ReplicaChangeRules(joint, [store], answering.Contains).Objection() is not null)
                    continue;

                accepted++;
                var primaries = Math.Min(n, joint.New.Count());
                Assert.DoesNotContain(
                    Subsets(old, w), holders => !holders.Exists(answering.Contains) && holders.Exists(removed.Contains));
                Assert.DoesNotContain(Subsets([.. joint.New], primaries), set => set.Count(answering.Contains) < Math.Min(w, primaries));
            }
        }

        Assert.NotEqual(0, accepted);
    }

    [Theory]
    [InlineData("n1 n2 n3 n4 n6", "n5", null)]
    [InlineData("n1 n2 n3 n4", "n5", null)]
    [InlineData("n1 n2 n3 n4 n6", "n4", null)]
    [InlineData("n1 n2 n3 n4 n5 n6", "n5", null)]
    [InlineData("n1 n2 n3", "n4 n5", "With w = 2")]
    [InlineData("n1 n2 n3 n4 n6", "n4 n5", "With w = 2")]
    [InlineData("n2 n3 n4 n5 n6", "n4 n5", "too few copies")]
    public void By_default_one_of_five_replicas_may_be_silent(string target, string silent, string? reason)
    {
        var remaining = Array.FindAll(Members, member => target.Contains(member.Name, StringComparison.Ordinal));
        var joint = Configuration.Joint(2, Members[..5], remaining);

        var objection = new ReplicaChangeRules(joint, [StoreWith(new BucketOptions())], IsLive).Objection();

        if (reason is null)
            Assert.Null(objection);
        else
            Assert.Matches($"{reason}.*--force", objection);

        bool IsLive(Member member) => !silent.Contains(member.Name, StringComparison.Ordinal);
    }

    private static QuorumHandOver StoreWith(BucketOptions bucket) =>
        new(actors: null!, QuorumNodes.Settings with { Buckets = new BucketSet(new BucketOptions(), [new("carts", bucket)]) });

    private static IEnumerable<List<Member>> Subsets(IReadOnlyList<Member> members, int size) => Enumerable.Range(0, 1 << members.Count)
        .Where(bits => BitOperations.PopCount((uint)bits) == size)
        .Select(bits => Select(members, (uint)bits));

    private static void Check(Configuration joint, uint live)
    {
        var answering = Select(joint.Members, live);
        var silentCopiers = Select(joint.Members, joint.MustCopy() & ~live);

        var objection = new ReplicaChangeRules(joint, stores: [], answering.Contains).Objection();

        var canFinish = joint.IsMajority(live) && silentCopiers.Count == 0;
        if (canFinish != (objection is null))
            Assert.Fail($"{joint}, with answers from {ReplicaChangeRules.Names(answering)}: {objection ?? "accepted"}");
        if (!canFinish && joint.IsMajority(live))
            Assert.Contains($"disk of {ReplicaChangeRules.Names(silentCopiers)}.", objection, StringComparison.Ordinal);
    }

    private static List<Member> Select(IEnumerable<Member> members, uint bits) => [.. members.Where((_, i) => (bits >> i & 1) != 0)];
}
