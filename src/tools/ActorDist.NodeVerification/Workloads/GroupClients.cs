using ActorDist.Harness.Clients;
using ActorDist.Harness.Requests;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Resizes scaling groups, sending each change to several nodes with one idempotency key. The cloud's ledger must match the requests
/// exactly.
/// </summary>
internal sealed class GroupClients(WorkloadPlace place) : ISoakWorkload
{
    private const string Scale = "scale";
    private const int Groups = 2;
    private readonly int[] _open = new int[Groups];
    private GroupFlow? _flow;
    private IReadOnlyList<(GroupHandle Group, IReadOnlyList<ScalingStep> Steps)> _scaled = [];
    private IReadOnlyList<GroupLedger> _ledgers = [];

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(Groups);

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Scale];

    /// <inheritdoc/>
    public bool NeedsMajorityOnly => false;

    /// <inheritdoc/>
    public async Task StartAsync(CancellationToken cancellation) =>
        _flow = await GroupFlow.CreateAsync(place.Nodes, Groups, place.Seed, cancellation, Ended);

    /// <inheritdoc/>
    public async Task RunAsync(CancellationToken stop)
    {
        await using var finish = stop.Register(_flow!.Finish);
        for (var group = 0; group < Groups; group++)
            _open[group] = History.Invoke(group, Scale, $"group-{group + 1}", input: null);
        _scaled = await _flow.RunAsync(CancellationToken.None);
    }

    /// <inheritdoc/>
    public async Task FinishAsync(CancellationToken cancellation) => _ledgers = await Task.WhenAll(_scaled.Select(async each =>
        GroupLedger.Judge(each.Group.Name, each.Steps, await place.Cloud!.Client.LedgerAsync(each.Group.Key, cancellation))));

    /// <summary>Each group must have a size that it had during the backup.</summary>
    public Task<string?> ResumeAsync(RestorePoint point) => _scaled.FirstViolationAsync(async each =>
    {
        var calls = History.Operations.Where(call => each.Group.Name.Equals(call.Key, StringComparison.Ordinal)).ToList();
        var kept = calls.Count(call => call.Outcome == OperationOutcome.Ok && call.Return < point.Began);
        var sizes = Enumerable.Range(kept, calls.Count(call => call.Call <= point.Ended) - kept + 1)
            .Select(steps => each.Steps.Take(steps).Sum(step => step.Change)).ToList();
        var size = (await ReadAsync(each.Group))?.State.DesiredCapacity;
        return sizes.Contains(size ?? -1)
            ? null
            : $"the size of {each.Group.Name} is '{size}', but was {string.Join(" or ", sizes)} at the time of the backup";
    });

    /// <summary>Each group must have adopted the servers of all its steps.</summary>
    public Task<string?> CheckRestoredAsync(RestorePoint point) => _scaled.Where(each => each.Steps[^1].IsConverged).FirstViolationAsync(
        each => WorkloadPlace.EventuallyAsync(async () =>
        {
            var (state, size) = ((await ReadAsync(each.Group))?.State, each.Steps.Sum(step => step.Change));
            return (state?.ActiveCapacity, state?.DesiredCapacity) == (size, size)
                ? null
                : $"{each.Group.Name} has {state?.ActiveCapacity} of {state?.DesiredCapacity} servers after adopting {size}";
        }));

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge()
    {
        const string Property = "as-asked";
        var steps = _scaled.Sum(each => each.Steps.Count);
        var size = new HistorySize(steps, _scaled.Sum(each => each.Steps.Count(step => !step.IsAcknowledged)));
        yield return _ledgers.FirstOrDefault(ledger => ledger.Violation is not null) is { } wrong
                ? Judgement.Violated(Property, "ledger", $"{wrong.Violation}.", [], size)
            : _ledgers.Count == 0
                ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: the cloud's ledger was not read.", size)
            : _ledgers.FirstOrDefault(ledger => ledger.Gap is not null) is { } open
                ? Judgement.Undecided(Property, UnknownReason.NotJudgeable, $"Undecided: {open.Gap}.", size)
            : Judgement.Held(
                Property,
                $"{steps} changes, and the ledger shows {_ledgers.Sum(ledger => ledger.Created)} servers created and "
                    + $"{_ledgers.Sum(ledger => ledger.Deleted)} deleted as asked.",
                size);
    }

    private Task<SeenGroup?> ReadAsync(GroupHandle group) => place.Nodes[0].Client.GroupAsync(group.Key, CancellationToken.None);

    /// <summary>Records a completed step and opens the group's next operation.</summary>
    private void Ended(int group, ScalingStep step)
    {
        History.End(group, _open[group], step.IsConverged ? OperationOutcome.Ok : OperationOutcome.Unknown, step.Change);
        _open[group] = History.Invoke(group, Scale, $"group-{group + 1}", input: null);
    }
}
