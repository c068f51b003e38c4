using ActorDist.Cluster.Registers.Fairness;

namespace ActorDist.Cluster.Transactions;

/// <summary>
/// Striped locks that serialize this node's transactions by register. A hash collision costs only a few milliseconds of waiting.
/// </summary>
internal sealed class StripedKeyLocks
{
    private const int StripeCount = 1024;
    private readonly LockStripe[] _stripes = [.. Enumerable.Range(0, StripeCount).Select(_ => new LockStripe())];

    /// <summary>Returns the locks of the given keys, without acquiring them.</summary>
    public LocalLocks For(IEnumerable<string> keys) =>
        new(() => [.. keys.Select(StripeOf).Distinct().Order().Select(index => _stripes[index])]);

    private static uint StripeOf(string key) => (uint)string.GetHashCode(key, StringComparison.Ordinal) % StripeCount;
}

/// <summary>One lock stripe.</summary>
internal sealed class LockStripe
{
    public SemaphoreSlim Semaphore { get; } = new(1, 1);

    /// <summary>Until this time, other nodes are assumed to compete for the stripe's registers.</summary>
    public long ContendedUntil { get; set; }

    /// <summary>Until this time, another acquisition counts as a sign that the stripe is busy.</summary>
    public long InDemandUntil { get; set; }
}

/// <summary>A transaction's local locks on its registers.</summary>
/// <param name="findStripes">Returns the distinct stripes in a fixed order, which prevents deadlock.</param>
internal sealed class LocalLocks(Func<LockStripe[]> findStripes) : IDisposable
{
    private const int MaxPauseMs = 16;
    private const long ContentionMs = 1000;
    private const long DemandMs = 50;
    private int _held;

    /// <summary>The locks are released only after this task completes.</summary>
    public Task ReleaseAfter { get; set; } = Task.CompletedTask;

    /// <summary>Whether these registers recently had conflicts with other nodes' transactions.</summary>
    public bool IsContended => Stripes.Any(stripe => Environment.TickCount64 < stripe.ContendedUntil);

    /// <summary>Whether the next transaction is likely to want one of its registers soon.</summary>
    public bool IsInDemand { get => field || IsContended; private set; }

    /// <summary>The stripes to lock. Computed lazily, because most read-only transactions take no locks.</summary>
    private LockStripe[] Stripes => field ??= findStripes();

    /// <summary>Acquires the locks, unless they are already held.</summary>
    public async Task AcquireAsync()
    {
        while (_held < Stripes.Length)
            await AcquireNextAsync(Timeout.InfiniteTimeSpan);
    }

    /// <summary>
    /// Acquires the locks, but gives up after a timeout. For callers that can proceed without them and could otherwise deadlock.
    /// </summary>
    /// <param name="timeout">The timeout per stripe.</param>
    public async Task TryAcquireAsync(TimeSpan timeout)
    {
        while (_held < Stripes.Length)
        {
            if (!await AcquireNextAsync(timeout))
                return;
        }
    }

    /// <summary>Retries with random backoff until an attempt returns a result. Returns null at the deadline.</summary>
    /// <param name="contender">Tracks the deadline and the conflicts.</param>
    /// <param name="attempt">Makes one attempt, and returns null after a conflict.</param>
    public async Task<T?> RetryAsync<T>(Contender contender, Func<Task<T?>> attempt)
        where T : class
    {
        for (var pause = 1; !contender.IsLate; pause = Math.Min(2 * pause, MaxPauseMs))
        {
            if (await attempt() is { } answer)
                return answer;
            contender.Lost();
            foreach (var stripe in Stripes)
                stripe.ContendedUntil = Environment.TickCount64 + ContentionMs;
            await Task.Delay(Random.Shared.Next(pause, 2 * pause + 1));
            await AcquireAsync();
        }

        return null;
    }

    /// <summary>Releases the locks.</summary>
    public void Dispose()
    {
        if (ReleaseAfter.IsCompleted)
        {
            Release();
            return;
        }

        _ = ReleaseAfter.ContinueWith(
            _ => Release(), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }

    private async Task<bool> AcquireNextAsync(TimeSpan timeout)
    {
        var stripe = Stripes[_held];
        if (!await stripe.Semaphore.WaitAsync(timeout))
            return false;
        _held++;
        if (Environment.TickCount64 < stripe.InDemandUntil)
            IsInDemand = true;
        return true;
    }

    private void Release()
    {
        for (; _held > 0; _held--)
        {
            Stripes[_held - 1].InDemandUntil = Environment.TickCount64 + DemandMs;
            Stripes[_held - 1].Semaphore.Release();
        }
    }
}
