using System.Text;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models.VersionedRegister;
using ActorDist.Verification.Transactions;
using Transaction = ActorDist.Verification.Transactions.Transaction;

namespace ActorDist.NodeVerification.Workloads.Transactions;

/// <summary>
/// Mixes transactions of one to four steps with plain operations, and checks their dependency graph for strict serializability, as Elle
/// does. Uses a small rotating key set and reads all keys at the end.
/// </summary>
internal abstract class TransactionClients(WorkloadPlace place) : ISoakWorkload
{
    private const string Judged = "strict-serializable";
    private const string Function = "txn";
    private const int AtOnce = 4;
    private const int HotSlots = 2;
    private const int MostSteps = 4;

    /// <summary>A key is retired after this many writes, to bound list length.</summary>
    private const int MostWrites = 100;

    /// <summary>One in this many single-step transactions is sent as a plain operation.</summary>
    private const int Plain = 2;

    private const int ReadAtOnce = 16;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(7);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(60);
    private static readonly TimeSpan HotThink = TimeSpan.FromMilliseconds(200);
    private static readonly TransactionCodec Codec = new();
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client.Within(Patience))];
    private readonly int[] _writes = new int[AtOnce];
    private long _number;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count * (place.HotKeys ? 2 : 1));

    /// <inheritdoc/>
    public bool NeedsRelatedOperations => true;

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Function];

    /// <inheritdoc/>
    public IReadOnlyList<string> Judges { get; } = [Judged];

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) =>
        (place.HotKeys ? place with { Pace = usual => TimeSpan.FromTicks(Math.Min(HotThink.Ticks, place.Pause(usual).Ticks)) } : place).EachAsync(History.Clients, Think, StepAsync, stop);

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        foreach (var some in Keys().Chunk(ReadAtOnce))
        {
            var reads = new Transaction([.. some.Select(key => MicroOperation.Read(key))]);
            if (await DoAsync(0, reads, () => TransactAsync(_apis[0], reads)) != OperationOutcome.Ok)
                throw new HttpRequestException($"{some.Length} registers could not be read at the end");
        }
    }

    /// <summary>A backup is one read-only transaction over all keys. Only the versions may differ after a restore.</summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        var (reads, found) = (new Transaction([.. Keys().Select(key => MicroOperation.Read(key))]), new List<MicroOperation>());
        foreach (var read in reads)
        {
            var told = (await PlainAsync(_apis[0], read)).Told ?? throw new HttpRequestException($"{read.Key} could not be read");
            found.Add(told[0] with { Version = null });
        }

        var backup = new ClientOperation(History.NewProcess(), Function, Key: null, Codec.WriteInput(reads).Value, point.Began)
        {
            Return = point.Ended,
            Outcome = OperationOutcome.Ok,
            Output = Codec.WriteOutput(reads, new Transaction([.. found])).Value,
        };
        History.Add([backup]);
        return this.Violation(place.Checks);
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge() => [StoreChecking.Judge(Judged, History.Events()) with { Property = Judged }];

    /// <summary>Creates the history entry for a write of a unique value.</summary>
    protected abstract MicroOperation Write(string key, long value);

    /// <summary>Converts a write to a transaction step.</summary>
    protected abstract Step Ask(in MicroOperation write);

    /// <summary>Converts a write to a plain register command.</summary>
    protected abstract RegisterCommand AskPlain(in MicroOperation write);

    /// <summary>Converts a step's response to its history entry.</summary>
    /// <param name="step">The step.</param>
    /// <param name="found">The register after it, with the version after the transaction.</param>
    /// <param name="isWrittenLater">Whether a later step writes it.</param>
    protected abstract MicroOperation Told(in MicroOperation step, StepAnswer found, bool isWrittenLater);

    private static StepAnswer FoundIn(string key, RegisterReply reply)
    {
        var version = reply.Version ?? 0;
        return new StepAnswer(key, reply.Value is null ? null : new RegisterValue(Encoding.UTF8.GetBytes(reply.Value), version), version);
    }

    private async Task StepAsync(int client, ClientRandom random)
    {
        if (place.HotKeys && random.Next(2) == 0)
        {
            var write = NextWrite(random.Next(HotSlots));
            await DoAsync(client, new Transaction(write), () => PlainAsync(_apis[client / 2], write));
            return;
        }

        // Write each register at most once. Its version rises once per transaction, so an intermediate value would have none.
        var steps = new Transaction([.. Enumerable.Range(0, random.Next(1, MostSteps + 1)).Select(_ => Draw(random)).DistinctBy(step => (step.Key, step.Function))]);
        var node = place.HotKeys ? client / 2 : random.NextNode(_apis.Length);
        await DoAsync(client, steps, () =>
            steps.Count == 1 && random.Next(Plain) == 0 ? PlainAsync(_apis[node], steps[0]) : TransactAsync(_apis[node], steps));
    }

    private MicroOperation Draw(Random random)
    {
        var slot = random.Next(place.HotKeys ? HotSlots : AtOnce);
        return random.Next(2) == 0
            ? MicroOperation.Read(Key(slot, Volatile.Read(ref _writes[slot]) / MostWrites))
            : NextWrite(slot);
    }

    private MicroOperation NextWrite(int slot) =>
        Write(Key(slot, (Interlocked.Increment(ref _writes[slot]) - 1) / MostWrites), Interlocked.Increment(ref _number));

    private IEnumerable<string> Keys() => Enumerable.Range(0, AtOnce)
        .SelectMany(slot => Enumerable.Range(0, 1 + (_writes[slot] / MostWrites)).Select(turn => Key(slot, turn)));

    private string Key(int slot, int turn) => $"{place.Prefix}-{slot}-{turn}";

    private Task<OperationOutcome> DoAsync(int client, Transaction steps, Func<Task<(OperationOutcome Outcome, Transaction? Told)>> ask) =>
        History.DoAsync(client, Function, key: null, Codec.WriteInput(steps).Value, async () =>
        {
            var (outcome, told) = await ask();
            return (outcome, told is null ? null : Codec.WriteOutput(steps, told).Value);
        });

    private async Task<(OperationOutcome Outcome, Transaction? Told)> TransactAsync(NodeClient api, Transaction steps)
    {
        var asked = steps.Select(step => step.Function == MicroFunction.Read ? Step.Get(step.Key) : Ask(step));
        var reply = await api.TransactAsync(new() { Then = [.. asked] }, CancellationToken.None);
        return reply.Outcome != OperationOutcome.Ok ? (reply.Outcome, null) : (reply.Outcome, new Transaction([.. steps.Select((step, index) =>
            Told(step, reply.Steps[index], steps.Skip(index + 1).Any(later =>
                later.Function != MicroFunction.Read && string.Equals(later.Key, step.Key, StringComparison.Ordinal))))]));
    }

    private async Task<(OperationOutcome Outcome, Transaction? Told)> PlainAsync(NodeClient api, MicroOperation step)
    {
        var command = step.Function == MicroFunction.Read ? RegisterCommand.Get() : AskPlain(step);
        var (outcome, reply) = await api.RegisterAsync(step.Key, command, CancellationToken.None);
        return outcome != OperationOutcome.Ok ? (outcome, null) : (outcome, new Transaction(
            Told(step, FoundIn(step.Key, reply), isWrittenLater: false)));
    }
}
