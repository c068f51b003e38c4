using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.NodeVerification.Workloads;
using ActorDist.NodeVerification.Workloads.Crdts;
using ActorDist.Verification.Histories;
using Xunit;

namespace ActorDist.Lab.Tests.Soak;

public sealed class CrdtModelTests
{
    private const long Second = 1_000_000_000;

    /// <summary>An update is its node, its level and the fields of its body. Node 1 is partitioned during all updates. Node 0 reads.</summary>
    [Theory]
    [InlineData("aw-set", "0 local add 11; 0 local remove 11", "final", "[]", "['11']")]
    [InlineData("aw-set", "0 local add 11; 1 local remove 11", "final", "['11']", "[]")]
    [InlineData("aw-set", "2 local add 11", "majority", "[]", "['qq']")]
    [InlineData("aw-set", "2 majority add 11", "majority", "['11']", "[]")]
    [InlineData("aw-set", "2 majority add 11; 0 majority remove 11", "final", "[]", "['11']")]
    [InlineData("op-set", "2 majority add 11; 0 majority remove 11", "final", "[]", "['11']")]
    [InlineData("op-set", "2 majority add 11", "majority", "['11']", "[]")]
    [InlineData("mv-register", "2 majority set v0; 0 majority set v1", "final", "['v1']", "['v0','v1']")]
    [InlineData("rw-set", "1 local remove 11; 0 local add 11", "final", "[]", "['11']")]
    [InlineData("2p-set", "0 local add 11; 0 local remove 11; 0 local add 11", "final", "[]", "['11']")]
    [InlineData("lww-set", "0 local add 11; 1 local remove 11", "final", "[]", "['11']")]
    [InlineData("op-set", "2 local add 11; 2 local add qq", "local", "['11']", "['qq']")]
    [InlineData("mv-register", "0 local set v0; 1 local set v1", "final", "['v0','v1']", "['v1']")]
    [InlineData("lww-map", "0 local set v0 a; 2 local remove b", "final", "{'a':'v0'}", "{}")]
    [InlineData("pncounter", "0 local inc 5; 2 local inc 7", "local", "12", "10")]
    [InlineData("pncounter-map", "2 all inc 5 a; 0 local remove a; 0 local inc 7 a", "final", "{'a':7}", "{'a':12}")]
    [InlineData("text", "0 local edit 0 A; 0 local edit 0 B", "final", "'BA'", "'AB'")]
    [InlineData("text", "0 local edit 0 A; 0 local edit 0 1", "final", "''", "'A'")]
    public void A_read_may_return_only_what_the_type_allows(string name, string history, string level, string right, string wrong)
    {
        var (type, random, now) = (CrdtDefinitions.All.Single(each => name.Equals(each.Type, StringComparison.Ordinal)), new Random(1), 0L);
        var faults = new FaultWindows(() => now += Second) { HasExactClocks = true };
        List<CrdtEvent> updates;
        using (faults.BeginPartition(1))
        {
            updates = [.. history.Split("; ").Select(update => update.Split(' ', 3)).Select((words, number) =>
                new CrdtEvent(words[0][0] - '0', words[1], now += Second, Find(words[2], number)) { Return = now += Second, Outcome = OperationOutcome.Ok })];
        }

        Assert.Null(Check(right));
        Assert.NotNull(Check(wrong));

        string? Check(string value) => CrdtModel.Check(type, faults, updates, new CrdtEvent(0, level, now + 1) { Return = now + 2 }, JsonNode.Parse(value.Replace('\'', '"')));

        CrdtUpdate Find(string fields, int number) => Enumerable.Range(0, 100_000).Select(_ => type.Draw(random, number)).First(update => fields.Equals(
            string.Join(' ', JsonSerializer.SerializeToNode(update.Body, NodeHttp.Format)!.AsObject().Select(field => field.Value)), StringComparison.Ordinal));
    }
}
