using System.Net.Sockets;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Verdicts;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.NodeVerification.Workloads;
using Xunit;

namespace ActorDist.Lab.Tests.Simulation;

public sealed class ExemptionTests
{
    private static readonly Exemption[] All =
    [
        .. Exemption.Errors.Select(each => each.Exemption),
        .. typeof(Exemption).GetProperties().Where(each => each.PropertyType == typeof(Exemption))
            .Select(each => (Exemption)each.GetValue(null)!),
    ];

    [Theory]
    [InlineData("lost connection", "kill", "n2", 5, true)]
    [InlineData("lost connection", "kill", "n3", 5, false)]
    [InlineData("lost connection", "kill", "n2", 61, false)]
    [InlineData("lost connection", "slow-disk", "n2", 5, false)]
    [InlineData("failed storage", "full-disk", "n1", 5, true)]
    [InlineData("failed storage", "full-disk", "n2", 5, false)]
    [InlineData("late schedule", "kill", "n3", 5, true)]
    [InlineData("late schedule", "backup", "n1", 5, false)]
    [InlineData("late schedule", "skew", "n1", 5, false)]
    [InlineData("partial backup", "kill", "n1", 5, true)]
    [InlineData("partial backup", "kill", "n3", 5, false)]
    [InlineData("replica change", Exemption.OtherReplicas, "n1", 1, false)]
    [InlineData("wrong clock", Exemption.ClockError, "n1", -1, false)]
    public void A_fault_waives_checks_only_for_the_relevant_nodes_and_time(string name, string kind, string node, int ago, bool isExempt)
    {
        var (faults, at) = (new FaultWindows(() => 0), ago * 1_000_000_000L);
        faults.Begin(kind, node).Dispose();

        var isWaived = faults.Waives(All.Single(each => name.Equals(each.Name, StringComparison.Ordinal)), at, at, "n1", "n2");

        Assert.Equal((isExempt, isExempt ? 1L : 0), (isWaived, faults.Checks.All.Values.Sum(each => each.Waived)));
    }

    [Theory]
    [InlineData("Reworded", 28, true)]
    [InlineData("No space left on device", 5, false)]
    public void An_error_is_recognized_by_its_code(string message, int code, bool isKnown)
    {
        var error = new LoggedError(Source: null, new InvalidOperationException(message, new IOException(message, code)));

        Assert.Equal(isKnown, Exemption.Errors.Any(each => each.Matches(error)));
    }

    [Fact]
    public void A_channel_may_fail_only_because_of_the_network()
    {
        Assert.True(IsKnown(new SocketException((int)SocketError.TimedOut)));
        Assert.False(IsKnown(new InvalidCastException()));

        static bool IsKnown(Exception exception) =>
            Exemption.Errors.Any(each => each.Matches(new LoggedError("Akka.Remote.Transport.DotNetty.TcpServerHandler", exception)));
    }

    [Fact]
    public void A_wrong_clock_counts_until_its_timestamps_have_passed()
    {
        const long Second = 1_000_000_000;
        var now = 10 * Second;
        var faults = new FaultWindows(() => now) { HasExactClocks = true };
        faults.SetClockError("n1", TimeSpan.FromSeconds(100));
        now = 500 * Second;
        Assert.False(faults.ClocksAgree(now));
        faults.SetClockError("n1", TimeSpan.Zero);
        var end = (600 + (long)Exemption.WrongClock.Seconds) * Second;

        Assert.Equal((true, false, true), (faults.ClocksAgree(9 * Second), faults.ClocksAgree(end), faults.ClocksAgree(end + Second)));
        Assert.Equal((10 * Second, long.MaxValue), (faults.ClocksAgreeUntil(end), faults.ClocksAgreeUntil(end + Second)));
    }

    [Fact]
    public void Every_exemption_expires() => Assert.All(All, each => Assert.InRange(each.Seconds, 0, 90));

    [Fact]
    public void Exemptions_name_known_faults() => Assert.Empty(All.SelectMany(each => each.Faults).Except(
        [
            .. KnownNemeses.Catalogue.Select(each => each.Name),
            Exemption.Downed, Exemption.ClockError, Exemption.OtherReplicas, Exemption.OtherTimeouts, Exemption.Disaster, Exemption.NoReserve,
        ],
        StringComparer.Ordinal));

    [Theory]
    [InlineData(CheckSummary.SeedsForAll, true, false)]
    [InlineData(CheckSummary.SeedsForAll, false, true)]
    [InlineData(2, true, true)]
    public void A_long_sweep_fails_if_a_check_was_always_waived(int seeds, bool isWaived, bool holds)
    {
        var counts = new CheckCounts();
        counts.Add("shards", isWaived);
        counts.Add($"{Exemption.Prefix}quarantine", isWaived: true);

        var summary = new CheckSummary([.. Enumerable.Repeat(new ClusterOutcome(1, Verdict.Held, null) { Checks = counts.All }, seeds)]);

        Assert.Equal((holds, isWaived ? seeds : 0L), (summary.Conclude().Verdict == Verdict.Held, summary.Totals["shards"].Waived));
        Assert.Equal("quarantine", summary.Exemptions);
    }
}
