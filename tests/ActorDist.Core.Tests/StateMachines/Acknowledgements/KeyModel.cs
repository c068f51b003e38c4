using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Collection;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Acknowledgements;
using ActorDist.Core.StateMachines.Registers;
using ActorDist.Core.Transactions;
using Call = ActorDist.Core.Tests.StateMachines.Acknowledgements.ModelClient.Call;

namespace ActorDist.Core.Tests.StateMachines.Acknowledgements;

/// <summary>
/// One real register among modelled clients and nodes. Each attempt, archive and collection is a coroutine that yields between its
/// consensus rounds, and may pause there for any time.
/// </summary>
internal sealed class KeyModel(int seed, KeyModel.Bug bug)
{
    private const long Start = 1000 * CallHistory.Lag;
    private const int Steps = 600;

    private static readonly RegisterKey Key = new("register/model");
    private static readonly RegisterStateMachine Machine = new();
    private static readonly byte[]?[] Commands =
        [RegisterCommand.Increment(1), RegisterCommand.Delete(), RegisterCommand.Delete(), RegisterCommand.Put("7"u8, 0), null];

    private readonly Random _random = new(seed);
    private readonly List<IEnumerator<string>> _running = [];
    private readonly List<ModelClient> _clients = [];
    private readonly Dictionary<OpId, OperationRecord> _receipts = [];
    private ModelProposer _proposer = new() { Now = Start };
    private RegisterState _state = RegisterState.Absent(0);
    private long _collectedHorizon;
    private ulong _lastId;
    private bool _losesReplies = true;

    public enum Bug
    {
        None,
        DropsOpenCalls,
        ForgetsHorizon,
        ForgetsArchive,
        CollectsWithoutHorizon,
        RestoresWithoutHistory,
    }

    public string? Violation { get; private set; }

    /// <summary>The kinds of step that happened.</summary>
    public HashSet<string> Seen { get; } = new(StringComparer.Ordinal);

    public KeyModel Run()
    {
        for (var i = 0; i < 3; i++)
            _clients.Add(NewClient());
        for (var step = 0; step < Steps; step++)
            Step(Any(_clients));
        while (_running.Count > 0)
            Advance(_running[0]);

        // Without further faults, one more attempt must end each open call.
        _losesReplies = false;
        foreach (var call in _clients.SelectMany(client => client.Open).ToList())
        {
            call.Client.Clock = Math.Max(call.Client.Clock, Math.Max(_collectedHorizon, _state.Calls?.Horizon ?? 0));
            _proposer.Now = Math.Max(_proposer.Now, call.Client.Clock);
            Seen.UnionWith(Send(call));
            Require(!call.IsOpen, $"{call.Id} gets no result");
        }

        return this;
    }

    private static string ResultOf(long version, ReadOnlyMemory<byte> reply) => $"{version} {Convert.ToHexString(reply.Span)}";

    private void Step(ModelClient client)
    {
        switch (_random.Next(100))
        {
            case < 7:
                _running.Add(Send(client.Begin(Any(Commands))).GetEnumerator());
                break;
            case < 20 when client.Open.Count > 0:
                _running.Add(Send(Any(client.Open)).GetEnumerator());
                break;
            case 20 when client.Open.Count > 0:
                // The client gives up.
                client.Open.RemoveAt(0);
                break;
            case 21:
                // The client crashes.
                _clients[_clients.IndexOf(client)] = NewClient();
                break;
            case 22:
                _proposer = new ModelProposer { Now = WrongClock() };
                break;
            case 23:
                Restore();
                break;
            case 24 or 25 or 26:
                _running.Add(ArchiveAndCollect().GetEnumerator());
                break;
            case 27 or 28 or 29:
                _proposer.Now += CallHistory.Lag;
                break;
            case >= 30 and < 36:
                client.Clock = Math.Max(client.Clock, _proposer.Now);
                break;
            case > 65 when _running.Count > 0:
                // The newest coroutine runs most often, so some attempts arrive very late.
                Advance(_random.Next(6) == 0 ? Any(_running) : _running[^1]);
                break;
        }
    }

    private IEnumerable<string> Send(Call call)
    {
        var attempt = call.Client.Attempt(call);
        return call.Command is null ? Transact(call, attempt) : Execute(call, attempt);
    }

    private IEnumerable<string> Execute(Call call, CallAttempt attempt)
    {
        var command = new Command(call.Id, call.Command) { Settled = KeyedRequest.ShortLived(0), IsRetry = true, Attempt = attempt };
        _proposer.Learn(bug == Bug.DropsOpenCalls ? attempt.Progress with { LowestOpen = call.Number } : attempt.Progress);
        var result = Apply(command);
        while (result.Kind == Evaluation.LookAgain)
        {
            command = command with { Releases = _state.Releases, MinVersion = _state.Version };
            yield return "lookup";
            if (ReplaysReceipt(call))
                yield break;
            command = command with { Attempt = attempt with { CollectedHorizon = _collectedHorizon } };
            yield return "no receipt";
            result = Apply(command);
        }

        End(call, result);
    }

    private IEnumerable<string> Transact(Call call, CallAttempt attempt)
    {
        var read = _state;
        var history = read.Calls ?? CallHistory.None;
        yield return "read";
        if (read.Keyed.Where(record => record.Id == call.Id).ToList() is [var stored])
        {
            End(call, new Evaluated(Evaluation.Duplicate, stored.Version, stored.Reply));
            yield break;
        }

        if (history.NeedsLookup(attempt, read.Forgotten))
        {
            if (ReplaysReceipt(call))
                yield break;
            attempt = attempt with { CollectedHorizon = _collectedHorizon };
        }

        if (history.Refusal(attempt, _proposer.Now) is { } refusal)
        {
            End(call, new Evaluated(refusal, 0, default));
            yield break;
        }

        yield return "vote";
        Commit(call, attempt, TransactionDraft.StampOf(read));
    }

    private void Commit(Call call, CallAttempt attempt, Stamp stamp)
    {
        var record = new PlannedRecord(call.Id, KeyedRequest.ShortLived(0), attempt, new byte[] { 42 });
        var write = new PlannedWrite(Exists: true, "1"u8.ToArray()) { Records = [record] };
        var transaction = new TransactionLock(new OpId(++_lastId, 1), [new Participant(Key.Text, stamp, IsWritten: true)], write);
        if (Vote.Decode(Ask(StepKind.Lock).Reply).Kind != VoteKind.Voted)
            return;
        Ask(StepKind.Commit);
        Ask(StepKind.Forget);
        Seen.Add("committed");
        End(call, new Evaluated(Evaluation.Applied, _state.Version, record.Reply));

        Evaluated Ask(StepKind kind) => Apply(new Command(OpId.None, new TransactionStep(kind, transaction, stamp).Encode()));
    }

    private bool ReplaysReceipt(Call call)
    {
        if (!_receipts.TryGetValue(call.Id, out var receipt))
            return false;
        Seen.Add("receipt");
        End(call, new Evaluated(Evaluation.Duplicate, receipt.Version, receipt.Reply));
        return true;
    }

    private void End(Call call, Evaluated evaluated)
    {
        Seen.Add($"{evaluated.Kind}");
        var result = ResultOf(evaluated.Version, evaluated.Reply);
        switch (evaluated.Kind)
        {
            case Evaluation.Applied or Evaluation.Unchanged:
                Require(call.Result is null, $"{call.Id} ran twice");
                call.Result = result;
                break;
            case Evaluation.Duplicate:
                Require(string.Equals(call.Result, result, StringComparison.Ordinal), $"{call.Id} got another result");
                break;
            case Evaluation.Settled:
                Require(!call.IsOpen, $"{call.Id} is open, but its result is gone");
                return;
            default:
                return;
        }

        if (!_losesReplies || _random.Next(3) > 0)
            call.Client.Open.Remove(call);
    }

    private IEnumerable<string> ArchiveAndCollect()
    {
        var records = _state.Keyed.Where(_ => _state.IsTombstone || _random.Next(3) == 0).ToList();
        records.ForEach(record => _receipts.TryAdd(record.Id, record));
        yield return "archived";
        Change(evaluation => evaluation.Release([.. records.Select(record => record.Id)]));
        if (_state.Keyed.Any() || Tombstone.Of(Key, _state) is not { } tombstone)
            yield break;
        if (bug != Bug.CollectsWithoutHorizon)
            _collectedHorizon = Math.Max(_collectedHorizon, tombstone.CallHorizon);
        yield return "horizon stored";
        if (tombstone != Tombstone.Of(Key, _state))
            yield break;
        _state = RegisterState.Absent(_state.Version + 1);
        Seen.Add("collected");
    }

    /// <summary>Moves to a new cluster, which the attempts in flight also reach. It may have written the register already.</summary>
    private void Restore()
    {
        var backup = bug == Bug.RestoresWithoutHistory ? WithHistory(_state, _ => CallHistory.None) : _state;
        _state = RegisterState.Absent(_state.Version + 1);
        if (_random.Next(2) == 0)
        {
            Change(evaluation => evaluation.Restore(backup, isOfThisCluster: false));
            return;
        }

        var other = NewClient();
        Seen.UnionWith(Send(other.Begin(Commands[0])));
        Change(evaluation => evaluation.Replace(backup, _state.Version, minVersion: 0));
        foreach (var record in backup.Keyed)
            _receipts.TryAdd(record.Id, record);
    }

    private Evaluated Apply(Command command)
    {
        Evaluated result = default;
        Change(evaluation => result = evaluation.Apply(command, since: null));
        return result;
    }

    private void Change(Action<StateEvaluation> change)
    {
        var evaluation = new StateEvaluation(_state, Machine) { Clients = _proposer };
        change(evaluation);
        _state = RegisterState.Decode(evaluation.Result().Encode());
        if (bug == Bug.ForgetsHorizon)
            _state = WithHistory(_state, history => history with { Horizon = 0 });
        if (bug == Bug.ForgetsArchive)
            _state = WithHistory(_state, history => history with { ArchivedThrough = 0 });
    }

    private static RegisterState WithHistory(RegisterState state, Func<CallHistory, CallHistory> change) =>
        new(state.Version, state.Forgotten, state.Exists, state.Content, state.Operations.ToArray(), state.Locks)
        {
            Calls = state.Calls is null ? null : change(state.Calls),
        };

    private void Advance(IEnumerator<string> coroutine)
    {
        if (coroutine.MoveNext())
            Seen.Add(coroutine.Current);
        else
            _running.Remove(coroutine);
    }

    private ModelClient NewClient() => new(++_lastId, WrongClock(), acknowledges: _random.Next(5) > 0);

    private long WrongClock() => _proposer.Now + _random.NextInt64(-3 * CallHistory.Lag, 3 * CallHistory.Lag);

    private T Any<T>(IReadOnlyList<T> items) => items[_random.Next(items.Count)];

    private void Require(bool holds, string violation)
    {
        if (!holds)
            Violation ??= $"seed {seed}: {violation}";
    }
}
