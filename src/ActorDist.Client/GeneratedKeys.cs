using System.Diagnostics;
using System.Globalization;

namespace ActorDist.Client;

/// <summary>
/// Generates the idempotency keys that make the retries of one call safe. A key that contains the cluster's current epoch is kept for
/// minutes instead of a day and does not count against the cluster's limit. Nodes send the epoch with their answers.
/// </summary>
internal sealed class GeneratedKeys
{
    public const string EpochHeader = "Idempotency-Epoch";

    private const string ClockHeader = "Idempotency-Clock";

    /// <summary>The cluster accepts an epoch for at least this long after it sent it.</summary>
    private static readonly TimeSpan EpochLife = TimeSpan.FromMinutes(8);

    /// <summary>Nodes reject a key that is twice as far ahead of their clock.</summary>
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(30);

    private volatile Heard? _heard;
    private volatile OpenCalls? _calls;

    /// <summary>Null unless the cluster accepts acknowledged keys. Nodes send their key clock once every node does.</summary>
    public OpenCalls? Calls => _heard is { HasClock: true } ? _calls : null;

    public static string Next(int? epoch) => string.Create(CultureInfo.InvariantCulture, $"actordist-auto.{epoch}.{Guid.NewGuid():N}");

    /// <summary>An epoch that stays valid for as long as a call may retry, or null if none is known.</summary>
    public int? EpochFor(TimeSpan patience) =>
        _heard is { } heard && patience < EpochLife - Stopwatch.GetElapsedTime(heard.AskedAt) ? heard.Epoch : null;

    /// <summary>Takes the epoch from the answer to a keyed request. A node omits it if part of the cluster runs an older version.</summary>
    public void Learn(Reply reply, long askedAt)
    {
        var clockText = reply.Headers.GetValueOrDefault(ClockHeader);
        var hasClock = long.TryParse(clockText, NumberStyles.None, CultureInfo.InvariantCulture, out var clock);
        if (hasClock)
            FollowClock(clock, askedAt);

        if (int.TryParse(reply.Headers.GetValueOrDefault(EpochHeader), NumberStyles.None, CultureInfo.InvariantCulture, out var epoch))
            _heard = new Heard(epoch, askedAt, hasClock);
        else if (reply.Outcome == Outcome.Decided)
            _heard = null;
    }

    /// <summary>The times of one client ID must never go back, so a clock that is far behind requires a new ID.</summary>
    private void FollowClock(long clock, long askedAt)
    {
        if (_calls is { } calls && calls.Since(clock) < MaxLead + Stopwatch.GetElapsedTime(askedAt))
            calls.AdvanceClockTo(clock);
        else
            _calls = new OpenCalls(clock);
    }

    private sealed record Heard(int Epoch, long AskedAt, bool HasClock);
}
