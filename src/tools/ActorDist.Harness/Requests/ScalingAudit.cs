using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Harness.Requests;

/// <summary>
/// Checks that each scaling request changes its group once. A group starts empty. Every size that is read must be the sum of the requests
/// acknowledged before the read, plus any subset of those whose outcome was open during it. Thread-safe, and without I/O.
/// </summary>
internal sealed class ScalingAudit
{
    /// <summary>A group stops growing at this size, which would hide a repeat.</summary>
    public const int MaxGroupSize = 1000;

    private const string Property = "exactly-once";

    private readonly Lock _gate = new();
    private readonly SortedDictionary<string, Group> _groups = new(StringComparer.Ordinal);
    private (string Anomaly, string Sentence)? _violation;
    private string? _gap;
    private int _acknowledged;

    public bool IsViolated => Result().Judgement.Verdict == Verdict.Violated;

    public IReadOnlyList<string> Groups()
    {
        lock (_gate)
            return [.. _groups.Keys];
    }

    /// <summary>How many servers too many the group had at its last read. Negative if it had too few.</summary>
    public int SurplusOf(string groupId)
    {
        lock (_gate)
            return _groups.GetValueOrDefault(groupId)?.Surplus ?? 0;
    }

    /// <summary>Requires a read of this group, even if it gets no request. Another group's request may have changed it.</summary>
    public void Include(string groupId)
    {
        lock (_gate)
            _groups.TryAdd(groupId, new Group());
    }

    /// <summary>Call once per request ID, before its first attempt.</summary>
    public void Sent(ScalingRequest request)
    {
        lock (_gate)
        {
            var group = GroupOf(request.GroupId);
            group.Open.Add(request);
            group.Reads.ForEach(read => read.Open.Add(request.Change));
            group.Added += Math.Max(0, request.Change);
            group.Removed += Math.Max(0, -request.Change);
            group.LargestChange = Math.Max(group.LargestChange, Math.Abs(request.Change));
            group.IsRead = false;
        }
    }

    /// <summary>Call after the last attempt. A request with an unknown outcome stays open.</summary>
    public void Ended(ScalingRequest request, OperationOutcome outcome)
    {
        lock (_gate)
        {
            var group = GroupOf(request.GroupId);
            if (outcome == OperationOutcome.Unknown || !group.Open.Remove(request))
                return;
            group.IsRead = false;
            if (outcome == OperationOutcome.Ok)
            {
                _acknowledged++;
                group.Requested += request.Change;
            }
        }
    }

    /// <summary>Runs a linearizable read of a group's size, and checks and returns its result.</summary>
    public async Task<int> ReadAsync(string groupId, Func<Task<int>> readSize)
    {
        Group group;
        Read read;
        lock (_gate)
        {
            group = GroupOf(groupId);
            group.Reads.Add(read = new Read(group.Requested, group.Open.ConvertAll(request => request.Change)));
        }

        try
        {
            var size = await readSize();
            lock (_gate)
                Check(groupId, group, read, size);
            return size;
        }
        finally
        {
            lock (_gate)
                group.Reads.Remove(read);
        }
    }

    /// <summary>Checks the cloud's ledger of a group after the group's last read.</summary>
    /// <param name="groupId">The group.</param>
    /// <param name="ledger">What the cloud did.</param>
    /// <param name="isConverged">Whether the group reports that it has its servers.</param>
    public void CloudShows(string groupId, LedgerTally ledger, bool isConverged)
    {
        lock (_gate)
        {
            var group = GroupOf(groupId);
            group.Servers = ledger.Existing;
            var shown = $"The cloud created {ledger.Created} and deleted {ledger.Deleted} servers of {groupId}";
            if (ledger.Spoiled > 0)
                shown += $" (its own faults hit {ledger.Spoiled})";

            if (ledger.Created > group.Added + ledger.Spoiled || ledger.Deleted > group.Removed + ledger.Spoiled)
                _violation ??= ("ledger", $"{shown}, but clients asked to add {group.Added} and remove {group.Removed}.");
            else if (!ledger.Matches(group.Size) && isConverged)
                _violation ??= ("ledger", $"{shown}, but the group reports {group.Size} active servers.");
            else if (!ledger.Matches(group.Size))
                _gap ??= $"{shown}, and did not reach the group's size of {group.Size} in time.";
        }
    }

    /// <summary>Keeps the verdict from being held, because some evidence is missing.</summary>
    public void Missed(string sentence)
    {
        lock (_gate)
            _gap ??= sentence;
    }

    public AuditResult Result()
    {
        lock (_gate)
        {
            var groups = _groups.Values;
            var open = groups.Sum(group => group.Open.Count);
            var size = new HistorySize(_acknowledged + open, open);
            return new AuditResult(
                Decide(size),
                groups.Sum(group => group.Requested),
                groups.Sum(group => group.Size),
                groups.Any(group => group.Servers is null) ? null : groups.Sum(group => group.Servers),
                groups.Sum(group => group.RequestsFor(group.Surplus)),
                groups.Sum(group => group.RequestsFor(-group.Surplus)));
        }
    }

    private Judgement Decide(HistorySize size)
    {
        if (_violation is var (anomaly, sentence))
            return Judgement.Violated(Property, anomaly, sentence, [], size);

        var unread = _groups.Where(each => !each.Value.IsRead).Select(each => $"{each.Key} was not read after its last request.");
        var gap = _gap ?? unread.FirstOrDefault();
        if (gap is not null)
            return Judgement.Undecided(Property, UnknownReason.NothingTested, gap, size);
        if (_acknowledged == 0)
            return Judgement.Undecided(Property, UnknownReason.NothingTested, "No request was acknowledged.", size);
        return Judgement.Held(Property, $"Each of {_acknowledged} acknowledged requests changed its group once.", size);
    }

    private void Check(string groupId, Group group, Read read, int size)
    {
        SortedSet<int> allowed = [read.Requested];
        foreach (var change in read.Open)
            allowed.UnionWith([.. allowed.Select(sum => sum + change)]);
        var nearestAllowed = allowed.MinBy(sum => Math.Abs(size - sum));
        group.Size = size;
        group.Surplus = size - nearestAllowed;
        group.IsRead = true;

        var mayBeFull = allowed.Max >= MaxGroupSize;
        var mayBeEmptied = allowed.Min <= 0 && group.Removed > 0;
        if (mayBeFull || mayBeEmptied)
        {
            _gap ??= $"The requests could take {groupId} to a size limit, which would hide a repeat.";
        }
        else if (group.Surplus != 0)
        {
            var open = read.Open.Count == 0 ? "" : $" (still open: {string.Join(", ", read.Open.Select(change => $"{change:+0;-0}"))})";
            _violation ??= ("wrong-size", $"{groupId} had size {size}, but its acknowledged requests added up to {read.Requested}{open}.");
        }
    }

    private Group GroupOf(string groupId) => _groups.TryGetValue(groupId, out var group) ? group : _groups[groupId] = new Group();

    private sealed record Read(int Requested, List<int> Open);

    private sealed class Group
    {
        public List<ScalingRequest> Open { get; } = [];

        public List<Read> Reads { get; } = [];

        public int Requested { get; set; }

        public int Added { get; set; }

        public int Removed { get; set; }

        public int LargestChange { get; set; } = 1;

        public bool IsRead { get; set; }

        public int Size { get; set; }

        public int Surplus { get; set; }

        public int? Servers { get; set; }

        public int RequestsFor(int servers) => (Math.Max(0, servers) + LargestChange - 1) / LargestChange;
    }
}

/// <summary>The verdict of a <see cref="ScalingAudit"/>, and its totals over all groups.</summary>
/// <param name="Judgement">The verdict. A violation names the first wrong observation.</param>
/// <param name="Requested">The sum of the acknowledged changes.</param>
/// <param name="Actual">The sum of the sizes that were read last.</param>
/// <param name="InCloud">The servers that exist according to the cloud's ledger. Null if it was not read.</param>
/// <param name="Repeated">If groups only grow, the fewest repeats that explain the final sizes.</param>
/// <param name="Lost">If groups only grow, the fewest losses that explain the final sizes.</param>
internal sealed record AuditResult(Judgement Judgement, int Requested, int Actual, int? InCloud, int Repeated, int Lost)
{
    public string Totals => $"{Requested} servers requested, {Actual} in the groups{(InCloud is null ? "" : $", {InCloud} in the cloud")}";
}
