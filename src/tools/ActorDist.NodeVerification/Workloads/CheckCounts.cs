using System.Collections.Concurrent;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>How often each check ran, and how often an exemption waived it. Thread-safe.</summary>
internal sealed class CheckCounts(params IEnumerable<string> expected)
{
    private readonly ConcurrentDictionary<string, Count> _counts =
        new(expected.Select(name => KeyValuePair.Create(name, new Count(0, 0))), StringComparer.Ordinal);

    public IReadOnlyDictionary<string, Count> All => new SortedDictionary<string, Count>(_counts, StringComparer.Ordinal);

    /// <summary>Why the first checker could not decide about a restored cluster. If set, the verdict of the run is unknown.</summary>
    public string? UndecidedAfterRestore { get; set; }

    public void Add(string check, bool isWaived = false) => Add(check, isWaived ? new Count(0, 1) : new Count(1, 0));

    public void Add(string check, Count count) => _counts.AddOrUpdate(
        check, static (_, more) => more, static (_, old, more) => new Count(old.Ran + more.Ran, old.Waived + more.Waived), count);

    public sealed record Count(long Ran, long Waived);
}
