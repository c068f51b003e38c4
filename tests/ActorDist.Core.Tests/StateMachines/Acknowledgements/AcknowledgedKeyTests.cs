using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Registers;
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
    public void A_client_with_numbers_far_in_the_future_blocks_no_other_client()
    {
        for (var number = long.MaxValue - 5; number < long.MaxValue; number++)
            Assert.Equal(Evaluation.Applied, Apply(new CallAttempt(number, new ClientProgress(1, number, number))));
        _proposer.Now += 10 * CallHistory.Lag;

        Assert.Equal([Evaluation.Applied, Evaluation.Applied], [Increment(client: 2), Increment(client: 2)]);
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

    private Evaluation Increment(ulong client, long? lowestOpen = null)
    {
        var number = ++_proposer.Now;
        return Apply(new CallAttempt(number, new ClientProgress(client, number, lowestOpen ?? number)));
    }

    private Evaluation Apply(CallAttempt attempt)
    {
        _proposer.Learn(attempt.Progress);
        var id = new OpId(attempt.Progress.Client, (ulong)attempt.Number);
        var command = new Command(id, RegisterCommand.Increment(1)) { Settled = KeyedRequest.ShortLived(0), Attempt = attempt };
        var evaluation = new StateEvaluation(_state, new RegisterStateMachine()) { Clients = _proposer };
        var result = evaluation.Apply(command, since: null);
        _state = RegisterState.Decode(evaluation.Result().Encode());
        return result.Kind;
    }
}
