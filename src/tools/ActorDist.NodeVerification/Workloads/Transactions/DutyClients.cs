using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads.Transactions;

/// <summary>
/// Tests for write skew with on-call pairs. Each person leaves only if the other is on call, and writes only their own register. Without
/// serializability, both can leave.
/// </summary>
internal sealed class DutyClients(WorkloadPlace place) : ISoakWorkload
{
    private const string Change = "change";
    private const string Count = "count";
    private const string On = "1";
    private const int Pairs = 3;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(7);
    private static readonly TimeSpan Think = TimeSpan.FromMilliseconds(40);
    private readonly NodeClient[] _apis = [.. place.Nodes.Select(node => node.Client.Within(Patience))];

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count);

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Change, Count];

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellation)
    {
        var steps = Enumerable.Range(0, Pairs).SelectMany(Pair).Select(person => Step.Put(person, On));
        var begun = await _apis[0].TransactAsync(new Transaction { Then = [.. steps] }, cancellation);
        if (begun.Outcome != OperationOutcome.Ok)
            throw new HttpRequestException($"nobody could go on duty: {begun.Error}");
    }

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) =>
        place.EachAsync(History.Clients, Think, (client, random) => random.Next(3) == 0 ? CountAsync(client, random) : ChangeAsync(client, random), stop);

    /// <inheritdoc/>
    public async Task<string?> CheckRestoredAsync(RestorePoint point)
    {
        for (var pair = 0; pair < Pairs; pair++)
        {
            if (await CountAsync(client: 0, place.Chance(0), pair) != OperationOutcome.Ok)
                throw new HttpRequestException($"pair {pair} could not be read");
        }

        return this.Violation(place.Checks);
    }

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        const string Property = "on-duty";
        var counts = History.Operations.Where(each => each is { Function: Count, Outcome: OperationOutcome.Ok }).ToArray();
        var (left, size) = (History.AnsweredOf(Change), new HistorySize(History.Operations.Count, 0));
        yield return counts.FirstOrDefault(each => each.Output!.GetValue<int>() == 0) is { } nobody
                ? Judgement.Violated(
                    Property, "write-skew", $"Process {nobody.Process} found nobody of {nobody.Key} on duty, though each leaves only while the other stays.", [], size)
            : counts.Length == 0 || left == 0
                ? Judgement.Undecided(Property, UnknownReason.NothingTested,
                    $"Undecided: only {counts.Length} reads and {left} changes succeeded.", size)
            : Judgement.Held(Property, $"Somebody was on duty in each of {counts.Length} counts beside {left} changes.", size);
    }

    private string[] Pair(int number) => [$"{place.Prefix}-{number}-a", $"{place.Prefix}-{number}-b"];

    private Task<OperationOutcome> CountAsync(int client, ClientRandom random, int? chosen = null)
    {
        var pair = chosen ?? random.Next(Pairs);
        return History.DoAsync(client, Count, $"pair {pair}", input: null, async () =>
        {
            var reply = await LookAsync(random, pair);
            return (reply.Outcome, reply.Outcome == OperationOutcome.Ok ? reply.Steps.Count(IsOn) : null);
        });
    }

    private async Task ChangeAsync(int client, ClientRandom random)
    {
        var (pair, person) = (random.Next(Pairs), random.Next(2));
        var seen = await LookAsync(random, pair);
        if (seen.Outcome != OperationOutcome.Ok)
            return;
        var self = seen.Steps[person];
        var other = seen.Steps[1 - person];
        var isLeaving = IsOn(self);
        if (isLeaving && !IsOn(other))
            return;
        var what = isLeaving ? "leaves" : "comes";
        await History.DoAsync(client, Change, $"pair {pair}", what, async () =>
        {
            var reply = await random.NextOf(_apis).TransactAsync(
                new Transaction { Then = [Step.Put(self.Register, isLeaving ? "0" : On)], Read = seen.Steps },
                CancellationToken.None);
            return (reply.Outcome, what);
        });
    }

    private Task<TransactionReply> LookAsync(ClientRandom random, int pair) =>
        random.NextOf(_apis).TransactAsync(new Transaction { Then = [.. Pair(pair).Select(Step.Get)] }, CancellationToken.None);

    private static bool IsOn(StepAnswer person) => string.Equals(person.Value?.Text, On, StringComparison.Ordinal);
}
