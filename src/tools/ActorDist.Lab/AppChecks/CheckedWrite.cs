using System.Collections.Immutable;

namespace ActorDist.Lab.AppChecks;

/// <summary>One write of a check, with each time that it was sent. Times are seconds since the check began. Thread-safe.</summary>
/// <param name="value">Unique in the run, except for a counter, to which it is the amount.</param>
/// <param name="label">The text by which a user finds it in a reply or a log.</param>
/// <param name="route">Its method and path. The query is left out, because it may hold credentials.</param>
/// <param name="from">When it was first sent.</param>
internal sealed class CheckedWrite(long value, string label, string route, double from)
{
    private ImmutableList<Attempt> _attempts = [];
    private volatile bool _isClosed;

    public long Value => value;

    public string Label => label;

    public string Route => route;

    public double From => from;

    /// <summary>The values of its placeholders, which are the same in every attempt.</summary>
    public IReadOnlyDictionary<string, string> Placeholders { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The values in the reply whose context it passed on.</summary>
    public IReadOnlyList<long> Replaces { get; init; } = [];

    /// <summary>In the order in which they ended.</summary>
    public IReadOnlyList<Attempt> Attempts => _attempts;

    public Attempt? Acknowledgement => _attempts.Find(attempt => attempt.IsAcknowledged);

    /// <summary>Whether its client has stopped waiting.</summary>
    public bool IsClosed => _isClosed;

    public bool WasAcknowledgedBefore(double time) => Acknowledgement?.To <= time;

    public void Add(Attempt attempt) => ImmutableInterlocked.Update(ref _attempts, attempts => attempts.Add(attempt));

    public void Close() => _isClosed = true;
}

/// <summary>One call that a node may have received. Without an acknowledgement, the write may or may not have happened.</summary>
internal sealed record Attempt(string Node, double From, double To, int? Status, bool IsAcknowledged)
{
    /// <summary>Unique among the attempts of a run.</summary>
    public long Serial { get; init; }

    /// <summary>That of its write.</summary>
    public string Label { get; init; } = "";
}
