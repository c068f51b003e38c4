using System.Diagnostics;
using System.Globalization;

namespace ActorDist.Client;

/// <summary>
/// Generates the idempotency keys that make the retries of one call safe. A key that contains the cluster's current epoch is kept for
/// minutes instead of a day and does not count against the cluster's limit. Nodes send the epoch and their key clock with every reply.
/// </summary>
internal sealed class GeneratedKeys
{
    public const string EpochHeader = "Idempotency-Epoch";

    private const string ClockHeader = "Idempotency-Clock";

    /// <summary>For how many epochs the cluster accepts a key.</summary>
    private const int Epochs = 6;

    /// <summary>The cluster accepts an epoch for at least this long after it sent it.</summary>
    private static readonly TimeSpan EpochLife = TimeSpan.FromMinutes(8);

    /// <summary>Nodes reject a key that is twice as far ahead of their clock.</summary>
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(30);

    /// <summary>After a longer silence the cluster may have been restarted or restored, and a key cannot be corrected later.</summary>
    private static readonly TimeSpan TrustFor = TimeSpan.FromSeconds(30);

    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly Lock _lock = new();
    private volatile Heard? _heard;
    private volatile OpenCalls? _calls;
    private long _clockAtStart;

    /// <summary>Null unless the cluster accepts acknowledged keys. Nodes send their key clock once every node does.</summary>
    public OpenCalls? Calls => _heard is { HasClock: true } ? _calls : null;

    /// <summary>The cluster's key clock, in microseconds.</summary>
    public long Clock => Volatile.Read(ref _clockAtStart) + (long)Stopwatch.GetElapsedTime(_started).TotalMicroseconds;

    public static string Next(int? epoch) => string.Create(CultureInfo.InvariantCulture, $"actordist-auto.{epoch}.{Guid.NewGuid():N}");

    /// <summary>
    /// A request that changes nothing, and whose reply has the epoch and the clock. Its status is 405. Users set up their proxies
    /// to forward this method and path.
    /// </summary>
    public static Call QuestionBefore(Call write)
    {
        var question = new Call(HttpMethod.Post, "alive")
        {
            Repetition = Repetition.Asks,
            IsLocal = write.IsLocal,
            MayOverlap = write.MayOverlap,
        };
        return question.WithHeader(CallKey.Header, Next(epoch: null));
    }

    public static int? EpochIn(Reply reply)
    {
        var text = reply.Headers.GetValueOrDefault(EpochHeader);
        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var epoch) ? epoch : null;
    }

    /// <summary>A node may be one epoch behind the node that a key's epoch came from.</summary>
    public static bool IsAccepted(int epoch, int current) => epoch - 1 <= current && current - Epochs < epoch;

    /// <summary>Whether a write must first ask for the epoch. A call that may outlive every epoch needs none.</summary>
    public bool MustAsk(TimeSpan patience)
    {
        if (patience >= EpochLife)
            return false;

        if (_heard is not { } heard)
            return true;

        var age = Stopwatch.GetElapsedTime(heard.AskedAt);
        return age > TrustFor || age + patience >= EpochLife;
    }

    /// <summary>An epoch that stays valid for as long as a call may retry, or null if none is known.</summary>
    public int? EpochFor(TimeSpan patience) =>
        _heard is { } heard && patience < EpochLife - Stopwatch.GetElapsedTime(heard.AskedAt) ? heard.Epoch : null;

    /// <summary>Takes the epoch and the clock from a reply.</summary>
    public void Learn(Call request, Reply reply, long askedAt)
    {
        var clockText = reply.Headers.GetValueOrDefault(ClockHeader);
        var hasClock = long.TryParse(clockText, NumberStyles.None, CultureInfo.InvariantCulture, out var clock);
        if (hasClock)
            FollowClock(clock, askedAt);

        // A node that serves a keyed request without naming the epoch has none to offer.
        var epoch = EpochIn(reply);
        if (epoch is not null || (reply.Outcome == Outcome.Decided && request.HasHeader(CallKey.Header)))
            _heard = new Heard(epoch, askedAt, hasClock);
    }

    /// <summary>Gives later calls a new client ID, because a call that stays open would hold back their acknowledgements.</summary>
    public void Retire(OpenCalls calls)
    {
        lock (_lock)
        {
            if (_calls == calls)
                _calls = new OpenCalls();
        }
    }

    /// <summary>The times of one client ID must never go back, so a clock that is far behind requires a new ID.</summary>
    private void FollowClock(long clock, long askedAt)
    {
        lock (_lock)
        {
            var lead = Clock - clock;
            var needsNewId = _calls is null || lead >= (MaxLead + Stopwatch.GetElapsedTime(askedAt)).TotalMicroseconds;
            if (needsNewId || lead < 0)
                Volatile.Write(ref _clockAtStart, _clockAtStart - lead);

            if (needsNewId)
                _calls = new OpenCalls();
        }
    }

    private sealed record Heard(int? Epoch, long AskedAt, bool HasClock);
}
