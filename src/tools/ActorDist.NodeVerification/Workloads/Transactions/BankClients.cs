using System.Collections.Concurrent;
using System.Globalization;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Bank;

namespace ActorDist.NodeVerification.Workloads.Transactions;

/// <summary>
/// Transfers between accounts, with overdrafts allowed, retried with idempotency keys. Reads check that the total is constant. A counter
/// updated in each transaction checks that every transfer applies once.
/// </summary>
internal sealed class BankClients(WorkloadPlace place) : ISoakWorkload
{
    private const int Each = 100;
    private const int Most = 20;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(7);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(60);
    private static readonly BankCodec Codec = new();
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client.Within(Patience))];
    private readonly string[] _accounts = [.. Enumerable.Range(1, 5).Select(number => $"{place.Prefix}-{number}")];
    private readonly string _count = $"{place.Prefix}-transfers";
    private readonly ConcurrentQueue<(BankInput Input, Transaction Request)> _sent = new();
    private int _transfers;
    private long? _counted;

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count + 1);

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = ["transfer", "read"];

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellation)
    {
        var opening = new Transaction { Then = [.. _accounts.Select(account => Step.Put(account, $"{Each}"))] };
        var opened = await _apis[0].TransactAsync(opening, cancellation);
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
        _counted = (await TotalsAsync(cancellation))[^1];
    }

    /// <summary>
    /// Checks that the backup has every transfer acknowledged before it began, and that resending all transfers applies only the missing
    /// ones.
    /// </summary>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        var acknowledged = History.Operations.Count(each => each is { Function: "transfer", Outcome: OperationOutcome.Ok } && each.Return < point.Began);
        var totals = await TotalsAsync(CancellationToken.None);
        var restored = totals[^1];
        if (restored < acknowledged)
            return $"{acknowledged} transfers were acknowledged before the backup, but {restored} were restored.";
        if (restored > _transfers)
            return $"{_transfers} transfers were sent, but {restored} were restored.";

        var money = totals[..^1].Sum();
        if (money != _accounts.Length * Each)
            return $"The restored balances add up to {money} instead of {_accounts.Length * Each}.";

        // A transfer that is resent after its key has expired rightly applies again.
        return place.ExpiresKeys ? null : await CheckResendsAsync();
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

    private async Task<string?> CheckResendsAsync()
    {
        long[] expected = [.. _accounts.Select(_ => Each), _transfers];
        var random = place.Chance(0);
        foreach (var (input, request) in _sent)
        {
            if (await SendAsync(request, random) != OperationOutcome.Ok)
                throw new HttpRequestException($"the transfer '{request.Name}' could not be resent");
            expected[Array.IndexOf(_accounts, input.From)] -= input.Amount!.Value;
            expected[Array.IndexOf(_accounts, input.To)] += input.Amount.Value;
        }

        var actual = await TotalsAsync(CancellationToken.None);
        if (actual.SequenceEqual(expected))
            return null;

        return $"After all transfers were resent, the balances and the count are {string.Join(", ", actual)} "
            + $"instead of {string.Join(", ", expected)}.";
    }

    /// <summary>Sends a random transfer. Some are resent after success, as if the reply had been lost.</summary>
    private Task TransferAsync(int client, ClientRandom random)
    {
        var name = $"{place.Prefix} {Interlocked.Increment(ref _transfers)}";
        var input = new BankInput(_accounts[random.Next(_accounts.Length)], _accounts[random.Next(_accounts.Length)], random.Next(1, Most));
        var amount = input.Amount!.Value;
        Step[] steps = [Step.Increment(input.From, -amount), Step.Increment(input.To, amount), Step.Increment(_count)];
        var transfer = new Transaction { Then = steps, Name = name };
        _sent.Enqueue((input, transfer));
        return History.DoAsync(client, "transfer", key: null, Codec.WriteInput(input).Value, async () =>
            (await SendAsync(transfer, random), Codec.WriteInput(input).Value));
    }

    private Task<OperationOutcome> SendAsync(Transaction transfer, ClientRandom random) =>
        place.RetryAsync(random, async () => (await random.NextOf(_apis).TransactAsync(transfer, CancellationToken.None)).Outcome);

    /// <summary>The balances, followed by the number of transfers.</summary>
    private async Task<long[]> TotalsAsync(CancellationToken cancellation)
    {
        var reply = await _apis[0].TransactAsync(new Transaction { Then = [.. _accounts.Append(_count).Select(Step.Get)] }, cancellation);
        return reply.Outcome == OperationOutcome.Ok
            ? [.. reply.Steps.Select(found => Balance(found) ?? 0)]
            : throw new HttpRequestException($"the accounts could not be read: {reply.Error}");
    }

    private static long? Balance(StepAnswer found) =>
        found.Value is { } value ? long.Parse(value.Text, CultureInfo.InvariantCulture) : null;

    private Task ReadAsync(int client, ClientRandom random) => History.DoAsync(client, "read", key: null, input: null, async () =>
    {
        var reply = await random.NextOf(_apis).TransactAsync(
            new Transaction { Then = [.. _accounts.Select(Step.Get)] }, CancellationToken.None);
        return (reply.Outcome, reply.Outcome != OperationOutcome.Ok ? null : Codec.WriteOutput(
            BankInput.Read,
            reply.Steps.ToDictionary(found => found.Register, Balance, StringComparer.Ordinal)).Value);
    });
}
