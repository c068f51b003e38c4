using ActorDist.Cluster.Registers.Fairness;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Striped locks ("turns") that serialize this node's transactions by register. A hash collision costs only a few milliseconds of waiting.
/// </summary>
internal sealed class StripedKeyLocks
{
    private const int Count = 1024;
    private readonly TurnPlace[] _places = [.. Enumerable.Range(0, Count).Select(_ => new TurnPlace())];

    /// <summary>Creates a turn for the given keys, without acquiring it.</summary>
    public KeyTurn Of(IEnumerable<string> keys) =>
        new(() => [.. keys.Select(key => (uint)string.GetHashCode(key, StringComparison.Ordinal) % Count).Distinct().Order().Select(place => _places[place])]);
}

/// <summary>One lock stripe.</summary>
internal sealed class TurnPlace
{
    public SemaphoreSlim Turn { get; } = new(1, 1);

    /// <summary>Until this time, other nodes are assumed to compete for the stripe's registers.</summary>
    public long ContendedUntil { get; set; }

    /// <summary>Until this time, another acquisition counts as a sign that the stripe is busy.</summary>
    public long InDemandUntil { get; set; }
}

/// <summary>A transaction's local locks on its registers.</summary>
/// <param name="find">Returns the distinct stripes in a fixed order, which prevents deadlock.</param>
internal sealed class KeyTurn(Func<TurnPlace[]> find) : IDisposable
{
    private const int LongestPause = 16;
    private const long ContentionLasts = 1000;
    private const long DemandLasts = 50;
    private int _taken;

    /// <summary>The locks are released only after this task completes.</summary>
    public Task Until { get; set; } = Task.CompletedTask;

    /// <summary>Whether these registers recently had conflicts with other nodes' transactions.</summary>
    public bool IsContended => Places.Any(place => Environment.TickCount64 < place.ContendedUntil);

    /// <summary>Whether the next transaction is likely to want one of its registers soon.</summary>
    public bool IsInDemand { get => field || IsContended; private set; }

    /// <summary>The stripes to lock. Computed lazily, because most read-only transactions take no locks.</summary>
    private TurnPlace[] Places => field ??= find();

    /// <summary>Acquires the locks, unless they are already held.</summary>
    public async Task TakeAsync()
    {
        while (_taken < Places.Length && await TakeNextAsync(Timeout.InfiniteTimeSpan))
        {
        }
    }

    /// <summary>
    /// Acquires the locks, but gives up after a timeout. For callers that can proceed without them and could otherwise deadlock.
    /// </summary>
    /// <param name="patience">The timeout per stripe.</param>
    public async Task TryTakeAsync(TimeSpan patience)
    {
        while (_taken < Places.Length && await TakeNextAsync(patience))
        {
        }
    }

    /// <summary>Retries with random backoff until an attempt returns a result. Returns null at the deadline.</summary>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    /// <param name="attempt">Makes one attempt, and returns null after a conflict.</param>
    public async Task<T?> RepeatAsync<T>(Contender contender, Func<Task<T?>> attempt)
        where T : class
    {
        for (var pause = 1; !contender.IsLate; pause = Math.Min(2 * pause, LongestPause))
        {
            if (await attempt() is { } answer)
                return answer;
            contender.Lost();
            foreach (var place in Places)
                place.ContendedUntil = Environment.TickCount64 + ContentionLasts;
            await Task.Delay(Random.Shared.Next(pause, 2 * pause + 1));
            await TakeAsync();
        }

        return null;
    }

    /// <summary>Releases the locks.</summary>
    public void Dispose()
    {
        if (Until.IsCompleted)
            Release();
        else
            _ = Until.ContinueWith(_ => Release(), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    private async Task<bool> TakeNextAsync(TimeSpan patience)
    {
        if (!await Places[_taken].Turn.WaitAsync(patience))
            return false;
        if (Environment.TickCount64 < Places[_taken++].InDemandUntil)
            IsInDemand = true;
        return true;
    }

    private void Release()
    {
        for (; _taken > 0; _taken--)
        {
            Places[_taken - 1].InDemandUntil = Environment.TickCount64 + DemandLasts;
            Places[_taken - 1].Turn.Release();
        }
    }
}
