using ActorDist.Cluster.Registers.Reports;
using ActorDist.Core.Consensus;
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
