using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;
using ActorDist.Verification.Transactions;
using Xunit;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Tests.Transactions;

/// <summary>The textbook cases as Elle's tests have them, and the definition of serializability on small histories.</summary>
public sealed class ListAppendJudgeTests
{
    [Theory]
    [InlineData("ax1ay1 | ax2ay2 | rx12ry21", "G0", "read-uncommitted")]
    [InlineData("!ax1 | rx1", "G1a", "read-committed")]
    [InlineData("ax1ax2 | rx1", "G1b G-single-item", "read-committed")]
    [InlineData("ax1ry1 | ax2ay1 | rx12ry1", "G1c", "read-committed")]
    [InlineData("ax1ay1 | ax2ry | rx12", "G-single-item", "repeatable-read consistent-view")]
    [InlineData("ax1 | rx1ry | ay1 | ry1rx", "G-nonadjacent-item", "snapshot-isolation repeatable-read")]
    [InlineData("ax0 | rx0ax1 | rx0ax2", "lost-update G2-item", "update-atomic cursor-stability")]
    [InlineData("rxax1ax2 | rx12", "", "")]
    [InlineData("ax1ry1 | ax2ay1 | rx121", "duplicate-elements G1c", "read-uncommitted")]
    [InlineData("ax1 | rx1ax2 | rx12 | rx13", "garbage-read incompatible-order", "read-uncommitted")]
    [InlineData("rx1ax1", "future-read", "read-committed")]
    [InlineData("ax1rx01ax0ax3", "future-read incompatible-order", "read-committed")]
    [InlineData("ax1 | rxrx1", "internal G-single-item", "consistent-view read-atomic repeatable-read")]
    [InlineData("?ax1ay1 | rxry1", "G-single-item", "repeatable-read consistent-view")]
    [InlineData("ax1ax2 | rx2", "incompatible-order G-single-item", "read-committed")]
    [InlineData("!ax3 | ax1ay1 | ax2ay2 | rx132ry21", "G0 G1a dirty-update", "read-uncommitted")]
    [InlineData("ax1 | rx1ax2rx1", "internal", "read-atomic")]
    [InlineData("!ax1 | ax2 | rx12", "G1a dirty-update", "read-committed")]
    public void Each_textbook_history_shows_its_anomalies_and_the_models_that_they_rule_out(string history, string anomalies, string not)
    {
        var found = new ListAppendJudge("strict-serializable").Judge(Shorthand.Concurrent(history));
        Assert.Equal(Sorted(anomalies.Split(' ')), Sorted(found.Anomalies.Select(each => each.Name)));
        Assert.Equal(Sorted(not.Split(' ')), Sorted(found.Not));
        Assert.Equal(anomalies.Length == 0 ? Verdict.Held : Verdict.Violated, found.Judgement.Verdict);
        Assert.All(found.Anomalies, each => Assert.NotEmpty(each.Witness));
    }

    [Theory]
    [InlineData("0:ax1 | 1:ax2 | 2:rx1 | 3:rx12", "G-single-item-realtime", "strong-snapshot-isolation")]
    [InlineData("0:ax1 | 1:ax2 | 1:rx1 | 3:rx12", "G-single-item-process", "strong-session-snapshot-isolation")]
    public void A_history_that_violates_only_real_time_or_session_order_is_serializable(string history, string anomaly, string not)
    {
        var operations = Shorthand.Sequential(history);
        var found = new ListAppendJudge("serializable").Judge(operations);
        Assert.Equal(Verdict.Held, found.Judgement.Verdict);
        Assert.Equal(anomaly, Assert.Single(found.Anomalies).Name);
        Assert.Equal(not, Assert.Single(found.Not));
        Assert.Equal(Verdict.Violated, new ListAppendJudge("strict-serializable").Judge(operations).Judgement.Verdict);
    }

    /// <summary>
    /// T1 ww T3, T1 wr T4, T2 rw T1, T3 rw T2, T3 rw T4, T4 rw T3: every cycle has two anti-dependencies next to each other, so that snapshot
    /// isolation stands.
    /// </summary>
    [Fact]
    public void Snapshot_isolation_holds_if_every_cycle_has_two_adjacent_anti_dependencies()
    {
        // x: T1, T3. y: read by T2 before T1. z: read by T3 before T2. u: read by T3 before T4. v: read by T4 before T3. w: T1 to T4.
        var found = new ListAppendJudge("snapshot-isolation")
            .Judge(Shorthand.Concurrent("ax1ay1aw1 | ryaz1 | ax2rzruav1 | au1rvrw1 | rx12"));
        Assert.Equal("G2-item", Assert.Single(found.Anomalies).Name);
        Assert.Equal("repeatable-read", Assert.Single(found.Not));
        Assert.Equal("serializable strict-serializable strong-session-serializable", Sorted(found.AlsoNot));
        Assert.Equal(Verdict.Held, found.Judgement.Verdict);
    }

    [Fact]
    public void The_explanation_names_the_reply_and_the_cycle()
    {
        var found = new ListAppendJudge("serializable").Judge(Shorthand.Concurrent("ax1ay1 | ax2ry | rx12"));
        Assert.Equal(
            "Process 1 got an impossible reply: transaction (append x 2, read y = []) committed (called at 1, returned at 1001), but these "
            + "dependencies form a cycle: T1 appended 1 to x before T2 appended 2; T2 did not see 1, which T1 appended to y, where T1 is the transaction of "
            + "process 0 called at 0, T2 is the transaction of process 1 called at 1.",
            found.Judgement.Sentence);
    }

    /// <summary>If no transaction in a cycle was answered, the impossible reply is the read that shows their order.</summary>
    [Fact]
    public void A_cycle_of_unanswered_transactions_is_blamed_on_the_read_that_observed_it()
    {
        var found = new ListAppendJudge("read-uncommitted").Judge(Shorthand.Concurrent("?ax1ay1 | ?ax2ay2 | rx12ry21")).Judgement;
        Assert.Equal((Verdict.Violated, "G0"), (found.Verdict, found.Anomaly));
        Assert.StartsWith("Process 2 got an impossible reply: transaction (read x = [1 2], read y = [2 1]) committed", found.Sentence, StringComparison.Ordinal);
        Assert.Equal([0, 1, 2], found.Witness.Select(each => each.Process).Order());
    }

    /// <summary>Both transactions append to x, and neither sees the other. Snapshot isolation forbids that in either order.</summary>
    [Fact]
    public void A_violation_is_found_although_no_read_shows_the_order_of_the_writes()
    {
        var conflict = Shorthand.Concurrent("ryax1az1 | rzax2ay1");
        Assert.Equal(Verdict.Violated, new ListAppendJudge("snapshot-isolation").Judge(conflict).Judgement.Verdict);
        Assert.Equal(Verdict.Held, new ListAppendJudge("read-atomic").Judge(conflict).Judgement.Verdict);
    }

    [Fact]
    public void An_exhausted_budget_gives_unknown_but_a_found_cycle_still_rules_out_its_models()
    {
        var skew = Shorthand.Concurrent("rxay1 | ryaz1 | rzax1 | rx1 | ry1 | rz1");
        var spent = new ListAppendJudge("snapshot-isolation", steps: 0).Judge(skew);
        Assert.Equal((Verdict.Unknown, UnknownReason.StepBudget), (spent.Judgement.Verdict, spent.Judgement.Reason));
        Assert.Equal("cycle-exists", Assert.Single(spent.Anomalies).Name);
        Assert.Equal(Verdict.Violated, new ListAppendJudge("serializable", steps: 0).Judge(skew).Judgement.Verdict);
    }

    [Fact]
    public void Elements_appended_twice_and_histories_without_dependencies_are_unknown()
    {
        Assert.Equal(UnknownReason.NotJudgeable, new ListAppendJudge().Judge(Shorthand.Concurrent("ax1 | ax1")).Judgement.Reason);
        Assert.Equal(UnknownReason.NothingTested, new ListAppendJudge().Judge(Shorthand.Concurrent("ax1 | ax2")).Judgement.Reason);
        Assert.Throws<ArgumentException>(() => new ListAppendJudge("eventual").Judge([]));
    }

    [Fact]
    public void Twenty_thousand_transactions_in_one_order_hold()
    {
        var random = new Random(5);
        var lists = new Dictionary<string, ValueSequence>(StringComparer.Ordinal);
        var history = new Operation[20_000];
        for (var index = 0; index < history.Length; index++)
        {
            var key = $"{index / 200}.{random.Next(4)}";
            var list = lists.GetValueOrDefault(key, ValueSequence.Empty);
            MicroOperation[] steps = random.Next(2) == 0 ? [MicroOperation.Read(key, list)] : [MicroOperation.Append(key, index)];
            if (steps[0].Function == MicroFunction.Append)
                lists[key] = list.Append(index);
            history[index] = new Operation("", index % 10, new Transaction(steps), new Transaction(steps), index, index + 5, OperationOutcome.Ok);
        }

        Assert.Equal(Verdict.Held, new ListAppendJudge("serializable").Judge(history).Judgement.Verdict);
    }

    private static string Sorted(IEnumerable<string> names) => string.Join(' ', names.Order(StringComparer.Ordinal));
}
