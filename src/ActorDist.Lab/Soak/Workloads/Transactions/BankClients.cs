using System.Globalization;
using ActorDist.Testbed.Clients;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Bank;

namespace ActorDist.Lab.Soak.Workloads.Transactions;

/// <summary>
/// Transfers between accounts that may be overdrawn, each under a name and sent to other nodes until it is answered, and reads of all accounts: no money is
/// made or lost, and each transfer is done once, which a count in the same transaction tells.
/// </summary>
internal sealed class BankClients(WorkloadPlace place) : ISoakWorkload
{
    private const int Each = 100;
    private const int Most = 20;

    /// <summary>One transfer in so many is sent once more.</summary>
    private const int Impatient = 4;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(7);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(60);
    private static readonly BankCodec Codec = new();
    private readonly TransactionHttpClient[] _doors = [.. place.Nodes.Select(node => new TransactionHttpClient(node.Spec.Http, Patience))];
    private readonly string[] _accounts = [.. Enumerable.Range(1, 5).Select(number => $"{place.Prefix}-{number}")];
    private readonly string _count = $"{place.Prefix}-transfers";
    private int _transfers;
    private long? _counted;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count + 1);

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["transfer", "read"];

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellation)
    {
        var opened = await _doors[0].SendAsync(new TransactionAsk([.. _accounts.Select(account => AskedStep.Write(account, $"{Each}"))]), cancellation);
        if (opened.Outcome != OperationOutcome.Ok)
            throw new HttpRequestException($"the accounts could not be opened: {opened.Error}");
    }

    /// <inheritdoc/>
    /// <remarks>The last client only reads: over slow links all others may be in their transfers for as long as a fault lasts.</remarks>
    public Task RunAsync(CancellationToken stop) => place.EachAsync(
        History.Clients, Think, (client, random) => client == place.Nodes.Count || random.Next(3) == 0 ? ReadAsync(client, random) : TransferAsync(client, random), stop);

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        await ReadAsync(0, place.Chance(0));
        var counted = await _doors[0].SendAsync(new TransactionAsk(AskedStep.Read(_count)), cancellation);
        _counted = counted.Outcome == OperationOutcome.Ok
            ? long.Parse(counted.Responses[0].Value ?? "0", CultureInfo.InvariantCulture)
            : throw new HttpRequestException($"the transfers could not be counted: {counted.Error}");
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        yield return new BankJudge(_accounts, _accounts.Length * Each, areDebtsAllowed: true).Judge(EventHistory.ToOperations(History.Events(), Codec));
        var answered = History.AnsweredOf("transfer");
        var size = new HistorySize(_transfers, (int)(_transfers - answered));
        yield return _counted is not { } counted
            ? Judgement.Undecided("once", UnknownReason.NothingTested, "Undecided: the transfers were not counted at the end.", size)
            : counted < answered || counted > _transfers
                ? Judgement.Violated("once", "count", $"{answered} of {_transfers} transfers were answered, and {counted} were done.", [], size)
                : Judgement.Held("once", $"{counted} transfers were done, {answered} of {_transfers} answered.", size);
    }

    /// <summary>Now and then a client asks again though it was answered, as one does whose answer came too late.</summary>
    private Task TransferAsync(int client, ClientChance random)
    {
        var name = $"{place.Prefix} {Interlocked.Increment(ref _transfers)}";
        var input = new BankInput(_accounts[random.Next(_accounts.Length)], _accounts[random.Next(_accounts.Length)], random.Next(1, Most));
        var transfer = new TransactionAsk(AskedStep.Add(input.From, -input.Amount!.Value), AskedStep.Add(input.To, input.Amount.Value), AskedStep.Add(_count, 1)) { Name = name };
        return History.DoAsync(client, "transfer", key: null, Codec.WriteInput(input).Value, async () =>
        {
            var (wasUnknown, until) = (false, Environment.TickCount64 + (long)WorkloadPlace.Convergence.TotalMilliseconds);
            for (var left = random.Next(Impatient) == 0 ? 2 : 1; left > 0;)
            {
                var reply = await random.NextDoor(_doors).SendAsync(transfer, CancellationToken.None);
                left -= reply.Outcome == OperationOutcome.Ok ? 1 : 0;
                wasUnknown |= reply.Outcome == OperationOutcome.Unknown;
                if (left > 0 && Environment.TickCount64 >= until)
                    return (wasUnknown ? OperationOutcome.Unknown : reply.Outcome, null);
                if (reply.Outcome != OperationOutcome.Ok)
                    await Task.Delay(Think);
            }

            return (OperationOutcome.Ok, Codec.WriteInput(input).Value);
        });
    }

    private Task ReadAsync(int client, ClientChance random) => History.DoAsync(client, "read", key: null, input: null, async () =>
    {
        var reply = await random.NextDoor(_doors).SendAsync(new TransactionAsk([.. _accounts.Select(AskedStep.Read)]), CancellationToken.None);
        return (reply.Outcome, reply.Outcome != OperationOutcome.Ok ? null : Codec.WriteOutput(
            BankInput.Read,
            reply.Responses.ToDictionary(found => found.Key, found => found.Exists ? long.Parse(found.Value!, CultureInfo.InvariantCulture) : (long?)null, StringComparer.Ordinal)).Value);
    });
}
