using ActorDist.Cluster.Registers.GivingWay;

namespace ActorDist.Cluster.Transactions;

/// <summary>Turns at registers for the transactions of one node. Many registers share a turn: who waits without need waits for milliseconds.</summary>
internal sealed class KeyTurns
{
    private const int Count = 1024;
    private readonly TurnPlace[] _places = [.. Enumerable.Range(0, Count).Select(_ => new TurnPlace())];

    /// <summary>A turn at all of these, which is not taken yet.</summary>
    public KeyTurn Of(IEnumerable<string> keys) =>
        new(() => [.. keys.Select(key => (uint)string.GetHashCode(key, StringComparison.Ordinal) % Count).Distinct().Order().Select(place => _places[place])]);
}

/// <summary>Where a node's transactions wait for some register.</summary>
internal sealed class TurnPlace
{
    /// <summary>Who has it goes on.</summary>
    public SemaphoreSlim Turn { get; } = new(1, 1);

    /// <summary>Until when another node's transactions are taken to want the same.</summary>
    public long ContendedUntil { get; set; }

    /// <summary>Until when whoever has had it last is taken to come again.</summary>
    public long InDemandUntil { get; set; }
}

/// <summary>A turn at some registers.</summary>
/// <param name="find">Its places: one each, always in one order, so that nobody waits in a circle.</param>
internal sealed class KeyTurn(Func<TurnPlace[]> find) : IDisposable
{
    private const int LongestPause = 16;
    private const long ContentionLasts = 1000;
    private const long DemandLasts = 50;
    private int _taken;

    /// <summary>It is given on when this has ended, not before.</summary>
    public Task Until { get; set; } = Task.CompletedTask;

    /// <summary>Whether transactions of other nodes have lately been in the way here.</summary>
    public bool IsContended => Places.Any(place => Environment.TickCount64 < place.ContendedUntil);

    /// <summary>Whether the next transaction is likely to want one of its registers soon.</summary>
    public bool IsInDemand { get => field || IsContended; private set; }

    /// <summary>Most of those that only read never need them.</summary>
    private TurnPlace[] Places => field ??= find();

    /// <summary>Waits for the turn, unless it is taken.</summary>
    public async Task TakeAsync()
    {
        while (_taken < Places.Length && await TakeNextAsync(Timeout.InfiniteTimeSpan))
        {
        }
    }

    /// <summary>The same for those who can go on without it, and must where they hold up whom they wait for.</summary>
    /// <param name="patience">How long to wait at each register.</param>
    public async Task TryTakeAsync(TimeSpan patience)
    {
        while (_taken < Places.Length && await TakeNextAsync(patience))
        {
        }
    }

    /// <summary>Tries until there is an answer, with a pause wherever somebody else was first; null where it is too late by then.</summary>
    /// <param name="contender">Who tries, and for how long.</param>
    /// <param name="attempt">Tries once; null where somebody else was first.</param>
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

    /// <summary>Gives it on.</summary>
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
