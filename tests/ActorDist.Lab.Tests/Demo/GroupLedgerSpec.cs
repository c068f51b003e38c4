using ActorDist.Harness.Cloud;
using ActorDist.Harness.Requests;
using Xunit;

namespace ActorDist.Lab.Tests.Demo;

public sealed class GroupLedgerSpec
{
    private static readonly ScalingStep Up = Converged("k1", 3);
    private static readonly ScalingStep Down = Converged("k2", -2);
    private static readonly ScalingStep UpAgain = Converged("k3", 4);

    private static readonly Dictionary<string, (ScalingStep[] Steps, string Ledger)> Differences = new(StringComparer.Ordinal)
    {
        ["k2 asked for 2 deleted; the cloud's ledger shows 3 deleted"] = ([Up, Down, UpAgain], "+++---++++"),
        ["k2 asked for 2 deleted; the cloud's ledger shows 1 deleted"] = ([Up, Down, UpAgain], "+++-++++"),
        ["k1 asked for 3 created; the cloud's ledger shows 4 created"] = ([Up], "++++"),
        ["k1 asked for 3 created; the cloud's ledger shows 0 created"] = ([Up], ""),
        ["k3 and k4 asked for 8 created; the cloud's ledger shows 7 created"] = ([UpAgain, Converged("k4", 4)], "+++++++"),
        ["the cloud deleted 2 more servers than requested"] = ([Up], "+++--"),
        ["k1 was refused: no"] = ([Up with { Refusal = "no" }], "+++"),
        ["k2 asked for 2 deleted; the cloud's ledger shows 4 deleted"] = ([Up, UpAgain, Down with { IsConverged = false }], "+++++++----"),
    };

    public static TheoryData<string> Wrongs => [.. Differences.Keys];

    [Fact]
    public void A_ledger_that_matches_the_requests_passes()
    {
        var judged = GroupLedger.Judge("web", [Up, UpAgain, Down], Ledger("+++.++++.--"));

        Assert.Equal(new GroupLedger(null, null, 7, 2), judged);
    }

    [Theory]
    [MemberData(nameof(Wrongs))]
    public void A_violation_says_how_the_ledger_differs_from_the_requests(string wrong)
    {
        var (steps, ledger) = Differences[wrong];
        var judged = GroupLedger.Judge("web", steps, Ledger(ledger));

        Assert.Contains(wrong, judged.Violation, StringComparison.Ordinal);
        Assert.Null(judged.Gap);
    }

    [Fact]
    public void The_verdict_is_unknown_if_the_last_request_did_not_finish()
    {
        Assert.Contains("k2 was acknowledged, but", GroupLedger.Judge("web", [Up, Down with { IsConverged = false }], Ledger("+++-")).Gap);
        Assert.Contains(
            "k2 was never acknowledged",
            GroupLedger.Judge("web", [Up, Down with { IsConverged = false, IsAcknowledged = false }], Ledger("+++--")).Gap);
    }

    private static ScalingStep Converged(string key, int change) => new(key, change) { IsAcknowledged = true, IsConverged = true };

    private static IEnumerable<LedgerEntry> Ledger(string entries) => entries.Select((entry, i) => new LedgerEntry(
        i + 1,
        DateTimeOffset.UnixEpoch,
        entry switch { '+' => "created", '-' => "deleted", _ => "fenced" },
        "srv",
        "demo/g",
        "",
        1,
        ""));
}
