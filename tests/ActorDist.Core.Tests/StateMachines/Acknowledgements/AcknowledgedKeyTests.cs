using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Tests.Consensus;
using Xunit;

namespace ActorDist.Core.Tests.StateMachines.Acknowledgements;

public sealed class AcknowledgedKeyTests
{
    private const int Seeds = 1000;

    private readonly ModelProposer _proposer = new() { Now = 100 * CallHistory.Lag };
    private RegisterState _state = RegisterState.Absent(0);

    public static TheoryData<string> Bugs => [.. Enum.GetNames<KeyModel.Bug>().Skip(1)];

    [Fact]
    public void Each_call_runs_at_most_once_and_an_open_call_gets_its_result() => AssertModelHolds(Enumerable.Range(0, Seeds));

    [Fact]
    [FullTier]
    public void The_model_holds_for_many_more_seeds() => AssertModelHolds(Enumerable.Range(Seeds, 30 * Seeds));

    [Theory]
    [MemberData(nameof(Bugs))]
    public void The_model_notices_a_missing_rule(string bug) =>
        Assert.Contains(Enumerable.Range(0, Seeds), seed => new KeyModel(seed, Enum.Parse<KeyModel.Bug>(bug)).Run().Violation is not null);

    [Fact]
    public void A_register_keeps_one_record_for_a_client_that_acknowledges()
    {
        for (var i = 0; i < 1000; i++)
            Assert.Equal(Evaluation.Applied, Increment(client: 1));

        Assert.Equal("1000"u8.ToArray(), _state.Content.ToArray());
        Assert.Equal(1, _state.Operations.Length);
    }

    [Fact]
    public void A_register_forgets_the_clients_that_have_left()
    {
        for (ulong client = 1; client <= 1000; client++)
        {
            Increment(client);
            _proposer.Now += CallHistory.Lag / 2;
            _proposer.Learn(new ClientProgress(client, _proposer.Now, _proposer.Now));
        }

        Assert.InRange(_state.Encode().Length, 1, 200);
    }

    [Fact]
    public void Too_many_clients_cause_no_rejection_of_a_recent_attempt()
    {
        var began = _proposer.Now;
        for (ulong client = 1; client <= CallHistory.MaxClients + 10; client++)
        {
            Increment(client);
            _proposer.Learn(new ClientProgress(client, ++_proposer.Now, _proposer.Now));
        }

        Assert.Equal(Evaluation.Applied, Apply(new CallAttempt(began, new ClientProgress(9999, began, began))));
        Assert.Equal(CallHistory.MaxClients, _state.Calls!.Clients.Count);
    }

    [Fact]
    public void A_time_far_in_the_future_is_rejected_and_never_stored()
    {
        Increment(client: 1);
        var inNanoseconds = _proposer.Now * 1000;

        Assert.Equal(Evaluation.Outdated, Apply(new CallAttempt(inNanoseconds, new ClientProgress(1, inNanoseconds, inNanoseconds))));

        Assert.Equal(Evaluation.Applied, Increment(client: 2));
        Assert.InRange(_state.Calls!.Newest, 0, _proposer.Now);
    }

    [Fact]
    public void A_full_register_evicts_no_open_call_and_has_space_again_after_archiving()
    {
        var results = Enumerable.Range(0, 1000).Select(_ => Increment(client: 1, lowestOpen: 0)).ToList();
        var unkeyed = new StateEvaluation(_state, new RegisterStateMachine());
        for (ulong node = 100; node < 300; node++)
            unkeyed.Apply(new Command(new OpId(node, 1), RegisterCommand.Increment(1)) { Settled = 1 }, since: null);
        Assert.Equal(Evaluation.NoRoom, results[^1]);
        Assert.Equal(results.Count(result => result == Evaluation.Applied), unkeyed.Result().Keyed.Count());

        unkeyed.Release([.. CallRecords.ToArchive(_state.Operations.Span, _proposer.Now).Select(record => record.Id)]);
        _state = unkeyed.Result();

        Assert.Equal(Evaluation.Applied, Increment(client: 1, lowestOpen: 0));
    }

    [Fact]
    public void Only_overdue_records_are_archived_while_there_is_space()
    {
        for (ulong client = 1; client <= 64; client++)
            Increment(client);
        Assert.Empty(CallRecords.ToArchive(_state.Operations.Span, _proposer.Now));

        _proposer.Now += CallHistory.Lag;
        Increment(client: 65);

        Assert.Equal(64, CallRecords.ToArchive(_state.Operations.Span, _proposer.Now).Length);
    }

    [Fact]
    public void The_stored_form_of_cluster_version_11_stays_readable()
    {
        const string Head = "01" + "02" + "00" + "01" + "0132";
        const string Record = "01" + "0700000000000000" + "09" + "80808080808080808001" + "02" + "00";
        const string Calls = "04" + "17" + "010304" + "01" + "0500000000000000" + "0908" + "09" + "0500000000000000";

        var state = RegisterState.Decode(Convert.FromHexString(Head + Record + Calls));

        Assert.Equal((true, 3, 4), (state.Calls!.IsComplete, state.Calls.Horizon, state.Calls.ArchivedThrough));
        Assert.Equal([new ClientProgress(5, At: 9, LowestOpen: 8)], state.Calls.Clients);
        Assert.Equal(new CallNumber(5, 9), state.Keyed.Single().Call);
        Assert.Equal(Head + Record + Calls, Convert.ToHexString(state.With(state.Content).Encode().Span));
    }

    [Fact]
    public void A_register_that_is_restored_over_a_collected_one_requires_a_lookup()
    {
        Increment(client: 1);
        var collected = new StateEvaluation(RegisterState.Absent(floor: 5), new RegisterStateMachine());
        collected.Restore(_state, isOfThisCluster: false);
        _state = collected.Result();

        Assert.Equal(Evaluation.LookAgain, Increment(client: 2));
    }

    [Fact]
    public void A_late_copy_does_not_recreate_a_collected_register_that_was_deleted_without_a_key()
    {
        var late = AcknowledgedIncrement();
        _proposer.Now += 2 * CallHistory.Lag;
        WriteWithoutKey(RegisterCommand.Delete());
        var tombstone = Tombstone.Of(TestCluster.Key, _state)!.Value;
        _state = RegisterState.Absent(tombstone.Version);

        Assert.Equal(Evaluation.Outdated, Apply(late with { CollectedHorizon = tombstone.CallHorizon }, hasLookedUp: true));
    }

    [Theory]
    [InlineData(0, Evaluation.Settled)]
    [InlineData(2 * CallHistory.Lag, Evaluation.Outdated)]
    internal void An_overwritten_register_still_rejects_late_copies_of_its_own_calls(long delay, Evaluation expected)
    {
        var late = AcknowledgedIncrement();
        _proposer.Now += delay;
        WriteWithoutKey(RegisterCommand.Increment(1));

        OverwriteFromBackup();

        Assert.Equal(expected, Apply(late, hasLookedUp: true));
    }

    [Fact]
    public void An_overwritten_register_still_requires_a_lookup_for_its_archived_calls()
    {
        var archived = NewAttempt(client: 1);
        Apply(archived);
        Change(evaluation => evaluation.Release([_state.Keyed.Single().Id]));

        OverwriteFromBackup();
        Assert.Equal(Evaluation.Applied, Apply(NewAttempt(client: 2), hasLookedUp: true));

        Assert.Equal(Evaluation.LookAgain, Apply(archived));
    }

    [Fact]
    public void An_overwritten_register_requires_a_lookup_because_the_lost_cluster_may_have_collected_it()
    {
        Increment(client: 1);

        OverwriteFromBackup();

        Assert.Equal(Evaluation.LookAgain, Increment(client: 2));
    }

    [Fact]
    public void An_attempt_that_took_effect_is_not_reported_as_failed_once_the_horizon_has_passed_it()
    {
        var cluster = new TestCluster(customize: (_, options) => options with { Clients = _proposer });
        cluster.Drop = envelope => envelope.To == TestCluster.Id(1) && envelope.Message is RegisterProtocol.Accepted;
        var slow = Submit(cluster[1]);
        cluster.RunUntil(() => cluster.Sent.Exists(envelope => envelope.Message is RegisterProtocol.Accepted));
        cluster.Drop = envelope => envelope.To == TestCluster.Id(1);
        for (var i = 0; i < 2; i++)
        {
            var later = Submit(cluster[2]);
            cluster.RunUntil(() => cluster[2].Answers.ContainsKey(later));
            _proposer.Now += 2 * CallHistory.Lag;
        }

        cluster.Reply(2, RegisterCommand.Increment(0));
        cluster.Drop = _ => false;
        cluster.RunUntil(() => cluster[1].Answers.ContainsKey(slow));

        Assert.Equal("3", cluster.Value(2));
        Assert.Equal(OutcomeKind.Unknown, cluster[1].Answers[slow].Kind);

        RegisterRequest Submit(TestNode node)
        {
            var number = ++_proposer.Now;
            var command = new Command(new OpId(1, (ulong)number), RegisterCommand.Increment(1))
            {
                Settled = KeyedRequest.ShortLived(0),
                Attempt = new CallAttempt(number, _proposer.Learn(new ClientProgress(1, number, number))),
            };
            var request = new RegisterRequest(TestCluster.Key, RequestPurpose.Command, command, cluster.Now + 10_000, Tag: null);
            cluster.Step(node, outbox => node.Replica.Submit(cluster.Now, request, outbox));
            return request;
        }
    }

    private static void AssertModelHolds(IEnumerable<int> seeds)
    {
        var unseen = new HashSet<string>(StringComparer.Ordinal)
        {
            "Applied", "Unchanged", "Duplicate", "Settled", "Outdated", "receipt", "committed", "collected",
        };
        foreach (var seed in seeds)
        {
            var run = new KeyModel(seed, KeyModel.Bug.None).Run();
            Assert.Null(run.Violation);
            unseen.ExceptWith(run.Seen);
        }

        Assert.Empty(unseen);
    }

    private CallAttempt NewAttempt(ulong client, long? lowestOpen = null)
    {
        var number = ++_proposer.Now;
        return new CallAttempt(number, new ClientProgress(client, number, lowestOpen ?? number));
    }

    private Evaluation Increment(ulong client, long? lowestOpen = null) => Apply(NewAttempt(client, lowestOpen));

    /// <summary>Applies a call, and lets the register drop its record.</summary>
    private CallAttempt AcknowledgedIncrement()
    {
        var attempt = NewAttempt(client: 1);
        Apply(attempt);
        _proposer.Learn(NewAttempt(client: 1).Progress);
        WriteWithoutKey(RegisterCommand.Increment(1));
        Assert.Empty(_state.Keyed);
        return attempt;
    }

    private void WriteWithoutKey(byte[] body)
    {
        var command = new Command(new OpId(100, (ulong)++_proposer.Now), body) { Settled = 1 };
        Change(evaluation => evaluation.Apply(command, since: null));
    }

    private void OverwriteFromBackup()
    {
        var backup = new RegisterState(version: 1, forgotten: -1, exists: true, "7"u8.ToArray(), []);
        Change(evaluation => evaluation.Replace(backup, _state.Version, minVersion: 0));
    }

    private Evaluation Apply(CallAttempt attempt, bool hasLookedUp = false)
    {
        _proposer.Learn(attempt.Progress);
        var id = new OpId(attempt.Progress.Client, (ulong)attempt.Number);
        var command = new Command(id, RegisterCommand.Increment(1)) { Settled = KeyedRequest.ShortLived(0), Attempt = attempt };
        if (hasLookedUp)
            command = command with { Releases = _state.Releases, MinVersion = _state.Version };

        Evaluated result = default;
        Change(evaluation => result = evaluation.Apply(command, since: null));
        return result.Kind;
    }

    private void Change(Action<StateEvaluation> change)
    {
        var evaluation = new StateEvaluation(_state, new RegisterStateMachine()) { Clients = _proposer };
        change(evaluation);
        _state = RegisterState.Decode(evaluation.Result().Encode());
    }
}
