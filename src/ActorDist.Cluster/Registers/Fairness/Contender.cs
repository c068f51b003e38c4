using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.Fairness;

/// <summary>Tracks an operation's retry deadline, and claims its registers if it keeps losing conflicts. Not thread-safe.</summary>
internal sealed class Contender(WritePriority priority, IReadOnlyCollection<RegisterKey> keys, TimeSpan timeout) : IDisposable
{
    /// <summary>
    /// How long to keep retrying after the first conflict before claiming the registers, in milliseconds. A claim delays other operations,
    /// and most succeed within a few rounds without one.
    /// </summary>
    private const long ClaimAfterMs = 50;

    private static readonly long RenewalMs = (long)Claim.Life.TotalMilliseconds / 4;
    private long _deadline = Environment.TickCount64 + (long)timeout.TotalMilliseconds;
    private long? _claimAt;
    private Claim? _claim;

    /// <summary>Whether it is time to give up.</summary>
    public bool IsLate => Environment.TickCount64 >= _deadline;

    /// <summary>Whether the operation has lost a conflict.</summary>
    public bool HasLost => _claimAt is not null;

    /// <summary>Records a lost conflict: another operation wrote first or holds a lock.</summary>
    public void Lost() => Lost(keys);

    /// <summary>Records a lost conflict for an operation that discovers its registers as it runs.</summary>
    public void Lost(IReadOnlyCollection<RegisterKey> wanted)
    {
        var now = Environment.TickCount64;
        _claimAt ??= now + ClaimAfterMs;
        if (now >= _claimAt || wanted.Count > _claim?.Keys.Count)
        {
            _claim = new Claim(_claim?.Id ?? Random.Shared.NextInt64(), wanted);
            _claimAt = now + RenewalMs;
            priority.Announce(_claim);
        }
    }

    /// <summary>Drops the claim and waits for the task. The wait does not count toward the timeout.</summary>
    public async Task StandAsideAsync(Task until)
    {
        Dispose();
        var began = Environment.TickCount64;
        await until;
        _deadline += Environment.TickCount64 - began;
    }

    /// <summary>Ends its claim.</summary>
    public void Dispose()
    {
        if (_claim is not null)
            priority.Announce(_claim with { Keys = [] });
        _claim = null;
        _claimAt = null;
    }
}
