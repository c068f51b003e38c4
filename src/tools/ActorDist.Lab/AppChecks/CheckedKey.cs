using System.Collections.Concurrent;

namespace ActorDist.Lab.AppChecks;

/// <summary>The writes and reads of one entity, such as a cart. Thread-safe.</summary>
/// <param name="placeholders">The values that select it.</param>
/// <param name="route">The method and path that read it, without the query.</param>
internal sealed class CheckedKey(IReadOnlyDictionary<string, string> placeholders, string route)
{
    public IReadOnlyDictionary<string, string> Placeholders => placeholders;

    public string Route => route;

    public ConcurrentQueue<CheckedWrite> Writes { get; } = [];

    public ConcurrentQueue<CheckedRead> Reads { get; } = [];

    /// <summary>Whether a write was sent or answered at or after a time, or is still open.</summary>
    public bool HasChangedSince(double time) =>
        Writes.Any(write => !write.IsClosed || write.Attempts.Any(attempt => attempt.To >= time));
}

/// <summary>An answered read. A counter's has one value, which is the total of the run's writes.</summary>
internal sealed record CheckedRead(string Node, double From, double To, IReadOnlyList<long> Values)
{
    /// <summary>The JSON that a later write passes on to replace these values.</summary>
    public string? Context { get; init; }
}
