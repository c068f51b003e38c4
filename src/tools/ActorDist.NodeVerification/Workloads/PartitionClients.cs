using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Workloads.Partitions;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// Divides five items among one member per node. Members rejoin after losing their session. Checks that no item has two valid owners, but
/// not how long it has none, because owners may be partitioned or dead.
/// </summary>
internal sealed class PartitionClients(WorkloadPlace place) : ISoakWorkload
{
    private const string Owning = "own";
    private static readonly string[] Numbers = ["1", "2", "3", "4", "5"];
    private static readonly TimeSpan Again = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly List<PartitionWorker> _workers = [];
    private readonly RestoredRecipe _restored = new(place, $"partition/{place.Prefix}", "members");

    /// <inheritdoc/>
    public ClientHistory History { get; } = place.History(place.Nodes.Count);

    /// <inheritdoc/>
    public IReadOnlyList<string> Kinds { get; } = [Owning];

    /// <inheritdoc/>
    public bool NeedsMajorityOnly => false;

    /// <inheritdoc/>
    public long Answered => Workers.Sum(worker => worker.Looks);

    /// <inheritdoc/>
    public long AnsweredOf(string kind) => Answered;

    private IReadOnlyList<PartitionWorker> Workers
    {
        get
        {
            lock (_lock)
                return [.. _workers];
        }
    }

    /// <inheritdoc/>
    public Task RunAsync(CancellationToken stop) => place.EachAsync(place.Nodes.Count, Again, (member, _) => BelongAsync(member, stop), stop);

    /// <inheritdoc/>
    public Task<string?> ResumeAsync(RestorePoint point) => _restored.CheckKeptAsync(point, PartitionWorker.Lease);

    /// <inheritdoc/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) => _restored.CheckReleasedAsync();

    /// <inheritdoc/>
    public IEnumerable<Judgement> Judge() =>
        [new PartitionJudge(Numbers, long.MaxValue).Judge([.. Workers.SelectMany(worker => worker.Holds)], 0, place.Run.Now).Judgement];

    private async Task BelongAsync(int member, CancellationToken stop)
    {
        var node = place.Nodes[member];
        var worker = new PartitionWorker(place.Run, node, member, node.Client.Within(Patience), place.Prefix);
        lock (_lock)
            _workers.Add(worker);
        await worker.BelongAsync(Numbers, stop);
        foreach (var hold in worker.Holds)
            _restored.Held(worker.Session, hold.From, hold.Until);
        History.Add(worker.Holds.Select(hold => new ClientOperation(member, Owning, hold.Part, Input: null, hold.From)
        {
            Return = hold.From,
            Output = $"until {hold.Until / 1e9:0.000} s",
            Outcome = OperationOutcome.Ok,
        }));
    }
}
