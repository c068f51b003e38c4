using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Workloads.Partitions;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>
/// A member of the partition recipe that uses a single node. It acts on its assigned items only while its session is valid by its own
/// clock: for one lease after it sent the last successful renewal.
/// </summary>
/// <param name="run">Provides the clock.</param>
/// <param name="node">The node to call. The member takes its name.</param>
/// <param name="process">The process number in the history.</param>
/// <param name="client">The node's recipe client.</param>
/// <param name="set">The set's name.</param>
internal sealed class PartitionWorker(
    RunRecorder run, NodeProcess node, int process, NodeClient client, string set = PartitionWorker.Numbers)
{
    private const string Numbers = "numbers";

    /// <summary>How long its session lives without renewal.</summary>
    public static readonly TimeSpan Lease = TimeSpan.FromSeconds(3);

    private static readonly long LeaseNanoseconds = (long)Lease.TotalNanoseconds;
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);
    private readonly Dictionary<string, (long From, long Epoch)> _owned = new(StringComparer.Ordinal);
    private readonly HashSet<string> _written = new(StringComparer.Ordinal);
    private readonly List<PartHold> _holds = [];
    private readonly string _key = $"partition/{set}";
    private string _session = "";
    private long _renewedAt;
    private long _looks;

    /// <summary>Its name as a member.</summary>
    public string Name => node.Name;

    /// <summary>The session with which it joined.</summary>
    public string Session => _session;

    /// <summary>The number of successful reads of the partition's state.</summary>
    public long Looks => Interlocked.Read(ref _looks);

    /// <summary>The completed ownership intervals.</summary>
    public IReadOnlyList<PartHold> Holds => _holds;

    /// <summary>The items that this worker owns and has written to, with their epochs (fencing tokens).</summary>
    public IReadOnlyDictionary<string, long> Owned
    {
        get
        {
            lock (_owned)
                return _owned.Where(item => _written.Contains(item.Key)).ToDictionary(item => item.Key, item => item.Value.Epoch, StringComparer.Ordinal);
        }
    }

    private long ValidUntil => _renewedAt + LeaseNanoseconds;

    private bool IsValid => run.Now < ValidUntil;

    /// <summary>
    /// Joins with a new session and tracks the assignment until the session expires or the worker is stopped. Returns at once if the join
    /// fails.
    /// </summary>
    public async Task BelongAsync(IReadOnlyList<string> items, CancellationToken stop)
    {
        if (!await JoinAsync(items, stop))
            return;
        while (IsValid && !stop.IsCancellationRequested)
        {
            try
            {
                await RenewAsync();
                await LookAsync();
            }
            catch (HttpRequestException)
            {
                // The node did not answer. Keep trying until the session expires locally.
            }

            await Task.Delay(Interval, CancellationToken.None);
        }

        lock (_owned)
        {
            foreach (var item in _owned.Keys.ToArray())
                End(item);
        }
    }

    private async Task<bool> JoinAsync(IReadOnlyList<string> items, CancellationToken stop)
    {
        try
        {
            _renewedAt = run.Now;
            _session = await client.OpenSessionAsync(Lease, stop);
            // The join can fail while an earlier, lost session still holds this name.
            return (await client.RecipeAsync(_key, "join", new { Session = _session, Name, Items = items }, stop)).IsOk;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            // Its node is dead, cut off or slow.
            return false;
        }
    }

    private async Task RenewAsync()
    {
        var sentAt = run.Now;
        if (sentAt - _renewedAt < LeaseNanoseconds / 6)
            return;
        if (await client.RenewSessionAsync(_session, CancellationToken.None))
            _renewedAt = sentAt;
    }

    private async Task LookAsync()
    {
        var state = await client.ShowAsync(_key, CancellationToken.None);
        Interlocked.Increment(ref _looks);
        var moving = new List<string>();
        var unwritten = new List<(string Item, long Epoch)>();
        lock (_owned)
        {
            foreach (var item in state.GetProperty("items").EnumerateArray())
            {
                var (name, epoch) = (item.GetProperty("name").GetString()!, item.GetProperty("epoch").GetInt64());
                var isMine = string.Equals(item.GetProperty("owner").GetString(), Name, StringComparison.Ordinal);
                var isMoving = isMine && item.GetProperty("next").GetString() is { Length: > 0 };
                if (isMoving)
                    moving.Add(name);
                if (_owned.ContainsKey(name) && (!isMine || isMoving))
                    End(name);
                else if (isMine && !isMoving && IsValid)
                    _owned.TryAdd(name, (run.Now, epoch));
                if (_owned.TryGetValue(name, out var held) && !_written.Contains(name))
                    unwritten.Add((name, held.Epoch));
            }
        }

        if (moving.Count > 0)
            await client.RecipeAsync(_key, "release", new { Session = _session, Name, Items = moving }, CancellationToken.None);
        foreach (var (item, epoch) in unwritten)
        {
            if (!(await client.RecipeAsync(Fenced(item, set), "put", new { Token = epoch, Value = Name }, CancellationToken.None)).IsOk)
                continue;
            lock (_owned)
                _written.Add(item);
        }
    }

    /// <summary>The key of an item's fenced resource, which rejects stale epochs.</summary>
    public static string Fenced(string item, string set = Numbers) => $"fenced/{set}-{item}";

    private void End(string item)
    {
        _written.Remove(item);
        if (_owned.Remove(item, out var held))
            _holds.Add(new PartHold(item, process, held.From, Math.Min(run.Now, ValidUntil)));
    }
}
