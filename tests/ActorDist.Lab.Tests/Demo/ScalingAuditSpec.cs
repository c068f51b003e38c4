using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Requests;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using Xunit;

namespace ActorDist.Lab.Tests.Demo;

public sealed class ScalingAuditSpec
{
    private const string Web = "acme/web";

    private readonly ScalingAudit _audit = new();

    private Verdict Verdict => _audit.Result().Judgement.Verdict;

    [Theory]
    [InlineData(OperationOutcome.Ok, 8, Verdict.Held)]
    [InlineData(OperationOutcome.Ok, 6, Verdict.Violated)]
    [InlineData(OperationOutcome.Ok, 10, Verdict.Violated)]
    [InlineData(OperationOutcome.Failed, 10, Verdict.Held)]
    [InlineData(OperationOutcome.Failed, 8, Verdict.Violated)]
    [InlineData(OperationOutcome.Unknown, 10, Verdict.Held)]
    [InlineData(OperationOutcome.Unknown, 8, Verdict.Held)]
    [InlineData(OperationOutcome.Unknown, 9, Verdict.Violated)]
    [InlineData(OperationOutcome.Unknown, 6, Verdict.Violated)]
    public async Task Removing_two_of_ten_must_match_what_the_client_was_told(OperationOutcome told, int size, Verdict expected)
    {
        Send(10);
        Send(-2, told);
        await ReadAsync(size);

        Assert.Equal(expected, Verdict);
    }

    [Fact]
    public async Task The_audit_detects_every_mix_of_lost_and_repeated_requests_in_any_interleaving()
    {
        // Six requests, each applied zero, one or two times.
        for (var seed = 0; seed < 729 * 20; seed++)
        {
            var (audit, random, size) = (new ScalingAudit(), new Random(seed), 0);
            var requests = Workload.Audited(1, groups: 1).Take(6).Select((request, i) => (request, Times: seed / (int)Math.Pow(3, i) % 3)).ToList();
            var lanes = requests.GroupBy(each => each.request.Change).Select(lane => new Queue<Func<Task>>(lane.SelectMany(each => (Func<Task>[])
            [
                Step(() => audit.Sent(each.request)),
                .. Enumerable.Repeat(Step(() => size += each.request.Change), each.Times),
                Step(() => audit.Ended(each.request, OperationOutcome.Ok)),
                () => audit.ReadAsync(each.request.GroupId, () => Task.FromResult(size)),
            ]))).ToList();
            for (; lanes.Count > 0; lanes.RemoveAll(lane => lane.Count == 0))
                await lanes[random.Next(lanes.Count)].Dequeue()();

            Assert.Equal(requests.TrueForAll(each => each.Times == 1) ? Verdict.Held : Verdict.Violated, audit.Result().Judgement.Verdict);
        }

        static Func<Task> Step(Action action) => () =>
        {
            action();
            return Task.CompletedTask;
        };
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2)]
    public async Task A_read_may_see_or_miss_a_request_that_overlaps_it(int size)
    {
        var answer = new TaskCompletionSource<int>();
        var read = _audit.ReadAsync(Web, () => answer.Task);
        Send(2);
        answer.SetResult(size);
        await read;
        await ReadAsync(2);

        Assert.Equal(Verdict.Held, Verdict);
    }

    [Theory]
    [InlineData(3, 0, true, Verdict.Held)]
    [InlineData(4, 1, true, Verdict.Violated)]
    [InlineData(2, 0, true, Verdict.Violated)]
    [InlineData(2, 0, false, Verdict.Unknown)]
    public async Task The_cloud_must_have_done_exactly_what_was_requested(int created, int deleted, bool isConverged, Verdict expected)
    {
        Send(3);
        await ReadAsync(3);
        _audit.CloudShows(Web, new LedgerTally(created, deleted), isConverged);

        Assert.Equal(expected, Verdict);
    }

    [Theory]
    [InlineData("created a, build-error a, deleted a, created b", Verdict.Held)]
    [InlineData("created a, created b, twice b, deleted a", Verdict.Held)]
    [InlineData("created a, created b, twice b, refused a", Verdict.Held)]
    [InlineData("created a, created b, twice b", Verdict.Violated)]
    [InlineData("created a, build-error a, deleted a", Verdict.Violated)]
    [InlineData("created a, build-error a, refused a, deleted a, created b, deleted b, created c", Verdict.Violated)]
    public async Task A_server_hit_by_a_cloud_fault_justifies_exactly_one_replacement(string events, Verdict expected)
    {
        Send(1);
        await ReadAsync(1);

        _audit.CloudShows(Web, TallyOf(events), isConverged: true);

        Assert.Equal(expected, Verdict);
    }

    [Theory]
    [InlineData("created a, build-error a", 0, true, true)]
    [InlineData("created a, build-error a", 0, false, false)]
    [InlineData("created a, stuck a", 0, false, true)]
    [InlineData("created a, created b, half-deleted a", 1, true, true)]
    [InlineData("created a, created b, half-deleted a", 1, false, false)]
    [InlineData("created a, created b, half-deleted a, deleted a", 1, false, true)]
    public void A_group_must_repair_the_damage_once_the_fault_is_over(string events, int active, bool isBlocked, bool isSettled) =>
        Assert.Equal(isSettled, TallyOf(events).IsSettled(size: 1, active, isBlocked));

    private static LedgerTally TallyOf(string events)
    {
        return LedgerTally.Of([.. events.Split(", ").Select(each => each.Split(' ')).Select(words => Entry(words[0], words[1]))]);

        static LedgerEntry Entry(string kind, string server) =>
            new(0, default, kind is "created" or "deleted" ? kind : "faulted", server, Web, "", Epoch: 1, Detail: kind);
    }

    [Theory]
    [InlineData(998)]
    [InlineData(-2)]
    public async Task A_group_at_a_limit_proves_nothing(int change)
    {
        Send(2);
        Send(change);
        await ReadAsync(2 + change);

        Assert.Equal(Verdict.Unknown, Verdict);
    }

    [Fact]
    public async Task A_request_after_the_last_read_proves_nothing()
    {
        await ReadAsync(0);
        Send(1);

        Assert.Equal(Verdict.Unknown, Verdict);
    }

    [Fact]
    public void The_workload_stays_below_the_limit_even_if_everything_is_applied_twice() => Assert.All(
        Workload.Audited(1, groups: 24).Take(100_000).GroupBy(request => request.GroupId, StringComparer.Ordinal),
        group => Assert.InRange(2 * group.Sum(request => request.Change), 1, ScalingAudit.MaxGroupSize - 1));

    private void Send(int change, OperationOutcome outcome = OperationOutcome.Ok)
    {
        var request = new ScalingRequest($"by {change}", Web, change);
        _audit.Sent(request);
        _audit.Ended(request, outcome);
    }

    private Task<int> ReadAsync(int size) => _audit.ReadAsync(Web, () => Task.FromResult(size));
}
