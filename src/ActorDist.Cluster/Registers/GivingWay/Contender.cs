using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Registers.GivingWay;

/// <summary>An operation that tries until its time is over, and claims its registers where it keeps losing to others. For one task at a time.</summary>
/// <param name="way">Takes its claims.</param>
/// <param name="keys">Its registers.</param>
/// <param name="timeout">How long it tries.</param>
internal sealed class Contender(RightOfWay way, IReadOnlyCollection<RegisterKey> keys, TimeSpan timeout) : IDisposable
{
    /// <summary>Milliseconds from the first loss to the claim. Most get through in a few rounds, without holding up anybody.</summary>
    private const long Patience = 50;

    private static readonly long Renewal = (long)Claim.Life.TotalMilliseconds / 4;
    private long _deadline = Environment.TickCount64 + (long)timeout.TotalMilliseconds;
    private long? _claimAt;
    private Claim? _claim;

    /// <summary>Whether it is time to give up.</summary>
    public bool IsLate => Environment.TickCount64 >= _deadline;

    /// <summary>Whether another has been in its way.</summary>
    public bool HasLost => _claimAt is not null;

    /// <summary>Another was first, or holds one of its registers.</summary>
    public void Lost() => Lost(keys);

    /// <summary>The same for one that finds out as it goes which registers it wants.</summary>
    public void Lost(IReadOnlyCollection<RegisterKey> wanted)
    {
        var now = Environment.TickCount64;
        _claimAt ??= now + Patience;
        if (now >= _claimAt || wanted.Count > _claim?.Keys.Count)
        {
            (_claim, _claimAt) = (new Claim(_claim?.Id ?? Random.Shared.NextInt64(), wanted), now + Renewal);
            way.Announce(_claim);
        }
    }

    /// <summary>Waits for what others do: it claims nothing meanwhile, and the time does not count.</summary>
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
            way.Announce(_claim with { Keys = [] });
        (_claim, _claimAt) = (null, null);
    }
}
