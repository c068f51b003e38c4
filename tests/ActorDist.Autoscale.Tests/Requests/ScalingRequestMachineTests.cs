using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using CsCheck;
using Xunit;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;
using Machine = ActorDist.Autoscale.Requests.ScalingRequestMachine<int>;
using Output = ActorDist.Autoscale.Requests.ScalingRequestMachine<int>.Output;

namespace ActorDist.Autoscale.Tests.Requests;

public sealed class ScalingRequestMachineTests
{
    private const int MaxWaiting = 3;
    private static readonly ScalingRequest PlusTwo = new("r1", "web", 2);
    private static readonly ScalingRequest PlusThree = new("r1", "web", 3);
    private static readonly EffectRead NothingRead = EffectRead.Absent;
    private static readonly EffectWrite Lost = new(EffectWriteStatus.Unknown, "no majority");

    private readonly Machine _machine = new("r1", "n1", MaxWaiting);

    [Fact]
    public void A_conflict_rejects_only_the_callers_whose_request_body_was_refused()
    {
        var machine = new Machine("r1", "n1", MaxWaiting) { WritesFirst = true };
        Assert.IsType<Output.Write>(Assert.Single(machine.Submit(PlusTwo, 1)));
        machine.OnWritten(Lost);
        machine.Submit(PlusThree, 2);
        machine.Submit(PlusTwo, 3);

        Assert.Collection(
            machine.OnWritten(new EffectWrite(EffectWriteStatus.Refused, "another body")),
            output => Assert.Equal(FailureCause.Conflict, Answered([output], 2).Cause),
            output => Assert.Equal(new Output.Write(ScalingEffect.Of(PlusTwo)), output));
        Assert.Equal(Outcome.Unknown, Answered(machine.OnWritten(new EffectWrite(EffectWriteStatus.Failed, "no quorum")), 3).Outcome);
    }

    [Fact]
    public void Should_read_a_quorum_before_it_writes_and_answer_after_the_write()
    {
        Assert.IsType<Output.Read>(Assert.Single(_machine.Submit(PlusTwo, 1)));
        Assert.Equal(ScalingEffect.Of(PlusTwo), Assert.IsType<Output.Write>(Assert.Single(_machine.OnRead(NothingRead))).Effect);
        var reply = Answered(_machine.OnWritten(EffectWrite.Written), 1);
        Assert.Equal(new Reply("r1", Outcome.Executed, ScalingEffect.Of(PlusTwo), "n1"), reply);
    }

    [Fact]
    public void Should_answer_a_repeated_request_the_same_without_writing_again()
    {
        Execute(PlusTwo);
        Assert.Equal(Outcome.Executed, Answered(_machine.Submit(PlusTwo, 2), 2).Outcome);
        Assert.Equal(ScalingEffect.Of(PlusTwo), Answered(_machine.Show(3), 3).Effect);
    }

    [Fact]
    public void A_request_that_is_already_recorded_is_not_written_again()
    {
        _machine.Submit(PlusTwo, 1);
        Assert.Equal(Outcome.Executed, Answered(_machine.OnRead(new EffectRead(ScalingEffect.Of(PlusTwo))), 1).Outcome);
    }

    [Fact]
    public void Should_refuse_another_body_under_the_same_id_once_the_first_is_written()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        Assert.Empty(_machine.Submit(PlusThree, 2));
        var replies = Answers(_machine.OnWritten(EffectWrite.Written));
        Assert.Equal(Outcome.Executed, replies[1].Outcome);
        Assert.Equal((Outcome.Failed, FailureCause.Conflict), (replies[2].Outcome, replies[2].Cause));
        Assert.Equal(FailureCause.Conflict, Answered(_machine.Submit(PlusThree, 3), 3).Cause);
    }

    [Fact]
    public void If_another_owner_wrote_first_its_effect_decides_every_answer()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        _machine.Submit(PlusThree, 2);
        _machine.Show(3);
        var replies = Answers(_machine.OnWritten(EffectWrite.ConflictWith(ScalingEffect.Of(PlusThree))));
        Assert.Equal((Outcome.Failed, FailureCause.Conflict), (replies[1].Outcome, replies[1].Cause));
        Assert.Contains("+3", replies[1].Error, StringComparison.Ordinal);
        Assert.All([replies[2], replies[3]], reply => Assert.Equal(ScalingEffect.Of(PlusThree), reply.Effect));
        Assert.Equal(FailureCause.Conflict, Answered(_machine.Submit(PlusTwo, 4), 4).Cause);
        Assert.Equal(Outcome.Executed, Answered(_machine.Submit(PlusThree, 5), 5).Outcome);
    }

    [Fact]
    public void A_conflict_with_another_body_shows_that_an_unknown_write_succeeded()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        _machine.OnWritten(Lost);
        Assert.Equal(ScalingEffect.Of(PlusThree), Assert.IsType<Output.Write>(Assert.Single(_machine.Submit(PlusThree, 2))).Effect);
        Assert.Equal(FailureCause.Conflict, Answered(_machine.OnWritten(EffectWrite.ConflictWith(ScalingEffect.Of(PlusTwo))), 2).Cause);
        Assert.Equal(Outcome.Executed, Answered(_machine.Submit(PlusTwo, 3), 3).Outcome);
    }

    [Fact]
    public void An_unknown_write_stays_unknown_if_its_retry_fails()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        _machine.OnWritten(Lost);
        _machine.Submit(PlusTwo, 2);
        Assert.Equal(Outcome.Unknown, Answered(_machine.OnWritten(new EffectWrite(EffectWriteStatus.Failed, "full")), 2).Outcome);
        Assert.IsType<Output.Read>(Assert.Single(_machine.Show(3)));
        Assert.Equal(Outcome.Unknown, Answered(_machine.OnRead(NothingRead), 3).Outcome);
    }

    [Fact]
    public void A_retry_resolves_an_unknown_write()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        Assert.Equal(Outcome.Unknown, Answered(_machine.OnWritten(Lost), 1).Outcome);
        Assert.IsType<Output.Write>(Assert.Single(_machine.Submit(PlusTwo, 2)));
        Assert.Equal(Outcome.Executed, Answered(_machine.OnWritten(EffectWrite.Written), 2).Outcome);
    }

    [Fact]
    public void A_lookup_of_an_unknown_write_stays_unknown_until_a_read_finds_the_effect()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        _machine.OnWritten(Lost);
        Assert.IsType<Output.Read>(Assert.Single(_machine.Show(2)));
        Assert.Equal(Outcome.Unknown, Answered(_machine.OnRead(NothingRead), 2).Outcome);
        Assert.IsType<Output.Read>(Assert.Single(_machine.Show(3)));
        Assert.Equal(Outcome.Executed, Answered(_machine.OnRead(new EffectRead(ScalingEffect.Of(PlusTwo))), 3).Outcome);
    }

    [Fact]
    public void A_submission_without_a_quorum_is_unknown_and_its_retry_reads_again()
    {
        _machine.Submit(PlusTwo, 1);
        var reply = Answered(_machine.OnRead(new EffectRead(null, "no majority")), 1);
        Assert.Equal((Outcome.Unknown, FailureCause.None), (reply.Outcome, reply.Cause));
        Assert.IsType<Output.Read>(Assert.Single(_machine.Submit(PlusTwo, 2)));
    }

    [Fact]
    public void A_lookup_without_a_quorum_is_unknown()
    {
        _machine.Show(1);
        Assert.Equal(Outcome.Unknown, Answered(_machine.OnRead(new EffectRead(null, "no majority")), 1).Outcome);
    }

    [Fact]
    public void Should_notice_that_another_node_executed_an_absent_request()
    {
        _machine.Show(1);
        Assert.Equal(Outcome.Absent, Answered(_machine.OnRead(NothingRead), 1).Outcome);

        Assert.IsType<Output.Read>(Assert.Single(_machine.Show(2)));
        Assert.Equal(Outcome.Executed, Answered(_machine.OnRead(new EffectRead(ScalingEffect.Of(PlusTwo))), 2).Outcome);
    }

    [Fact]
    public void A_request_id_is_unused_again_after_its_write_definitely_failed()
    {
        _machine.Submit(PlusTwo, 1);
        _machine.OnRead(NothingRead);
        Assert.Equal(Outcome.Failed, Answered(_machine.OnWritten(new EffectWrite(EffectWriteStatus.Failed, "full")), 1).Outcome);
        _machine.Show(2);
        Assert.Equal(Outcome.Absent, Answered(_machine.OnRead(NothingRead), 2).Outcome);
        Assert.IsType<Output.Write>(Assert.Single(_machine.Submit(PlusThree, 3)));
    }

    [Fact]
    public void Should_refuse_callers_past_the_limit_and_answer_those_within()
    {
        for (var waiter = 1; waiter <= MaxWaiting; waiter++)
        {
            _machine.Show(waiter);
        }

        var refused = Answered(_machine.Show(99), 99);
        Assert.Contains($"{MaxWaiting}", refused.Error, StringComparison.Ordinal);
        Assert.Equal(FailureCause.Unavailable, refused.Cause);
        Assert.Equal(Outcome.Unknown, Answered(_machine.Submit(PlusTwo, 98), 98).Outcome);
        Assert.Equal(MaxWaiting, _machine.OnRead(NothingRead).Concat(_machine.OnRead(NothingRead)).OfType<Output.Answer>().Count());
    }

    [Fact]
    public void A_lookup_is_not_answered_absent_from_a_read_that_began_before_it()
    {
        _machine.Show(1);
        _machine.Show(2);

        Assert.True(_machine.OnRead(NothingRead) is [Output.Answer { Waiter: 1 }, Output.Read]);
        Assert.Equal(Outcome.Executed, Answered(_machine.OnRead(new EffectRead(ScalingEffect.Of(PlusTwo))), 2).Outcome);
    }

    [Theory]
    [InlineData("", "web", 1, "requestId")]
    [InlineData("r1 ", "web", 1, "requestId")]
    [InlineData("r1", "web\n", 1, "groupId")]
    [InlineData("r1", "web", 0, "change")]
    [InlineData("r1", "web", 1001, "1000")]
    [InlineData("r1", "web", -1001, "-1000")]
    public void An_invalid_request_names_the_field(string requestId, string groupId, int change, string named)
    {
        var reply = Answered(_machine.Submit(new ScalingRequest(requestId, groupId, change), 1), 1);
        Assert.Equal(FailureCause.Invalid, reply.Cause);
        Assert.Contains(named, reply.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void Should_refuse_an_id_over_the_limit()
    {
        Assert.Contains("256", new ScalingRequest(new string('a', 257), "web", 1).Validate(), StringComparison.Ordinal);
        Assert.Contains("480", new ScalingRequest(new string('字', 161), "web", 1).Validate(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Order 17 / März")]
    [InlineData("2026-12-18T10:00:00+01:00#retry%2F1")]
    public void An_id_may_be_free_text(string id) => Assert.Null(new ScalingRequest(id, "acme/my shop", 1).Validate());

    /// <summary>
    /// Submissions, lookups and store results arrive in random order, and another owner may write first. Each caller gets one answer, and
    /// at most one store operation runs at a time. Every "executed" answer has the effect that a quorum has already stored.
    /// </summary>
    [Fact]
    public void Each_caller_gets_one_consistent_answer_in_any_order_of_events() => Gen.Int[0, 8].Array[1, 60].Sample(steps =>
    {
        var machine = new Machine("r1", "n1", MaxWaiting);
        var pending = new Queue<Output>();
        var answers = new Dictionary<int, Reply>();
        var bodies = new Dictionary<int, ScalingRequest>();
        ScalingEffect? standing = null;
        var callers = 0;

        void Take(IReadOnlyList<Output> outputs)
        {
            foreach (var output in outputs)
            {
                if (output is Output.Answer answer)
                {
                    Assert.True(answers.TryAdd(answer.Waiter, answer.Reply), $"caller {answer.Waiter} was answered twice");
                    Assert.True(answer.Reply.Outcome != Outcome.Executed || answer.Reply.Effect == standing);
                    Assert.True(
                        answer.Reply.Cause != FailureCause.Conflict || standing is not null && !standing.IsOf(bodies[answer.Waiter]),
                        "a body was refused that nothing stands against");
                }
                else
                {
                    pending.Enqueue(output);
                    Assert.Single(pending);
                }
            }
        }

        void Submit(ScalingRequest request)
        {
            bodies[++callers] = request;
            Take(machine.Submit(request, callers));
        }

        void Complete(int how)
        {
            if (!pending.TryDequeue(out var output))
            {
                return;
            }

            if (output is not Output.Write write)
            {
                Take(machine.OnRead(how == 1 ? new EffectRead(null, "no majority") : new EffectRead(standing)));
                return;
            }

            if (how == 1)
            {
                Take(machine.OnWritten(new EffectWrite(EffectWriteStatus.Failed, "full")));
                return;
            }

            standing ??= write.Effect;
            Take(machine.OnWritten(how == 2 ? Lost
                : standing == write.Effect ? EffectWrite.Written
                : EffectWrite.ConflictWith(standing)));
        }

        foreach (var step in steps)
        {
            switch (step)
            {
                case 0 or 1:
                    Submit(PlusTwo);
                    break;
                case 2:
                    Submit(PlusThree);
                    break;
                case 3 or 4:
                    Take(machine.Show(++callers));
                    break;
                case 8:
                    standing ??= ScalingEffect.Of(PlusThree);
                    break;
                default:
                    Complete(step - 5);
                    break;
            }
        }

        while (pending.Count > 0)
        {
            Complete(0);
        }

        Assert.Equal(Enumerable.Range(1, callers), answers.Keys.Order());
        Assert.True(answers.Values.Where(reply => reply.Effect is not null).Select(reply => reply.Effect).Distinct().Count() <= 1);
    });

    private void Execute(ScalingRequest request)
    {
        _machine.Submit(request, 1);
        _machine.OnRead(NothingRead);
        _machine.OnWritten(EffectWrite.Written);
    }

    private static Dictionary<int, Reply> Answers(IReadOnlyList<Output> outputs) =>
        outputs.Cast<Output.Answer>().ToDictionary(answer => answer.Waiter, answer => answer.Reply);

    private static Reply Answered(IReadOnlyList<Output> outputs, int waiter)
    {
        var answer = Assert.IsType<Output.Answer>(Assert.Single(outputs));
        Assert.Equal(waiter, answer.Waiter);
        return answer.Reply;
    }
}
