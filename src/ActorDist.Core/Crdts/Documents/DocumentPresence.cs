namespace ActorDist.Core.Crdts.Documents;

/// <summary>
/// Tracks the users who have a document open, on this node and as reported by others. Kept in memory only. Reports expire.
/// </summary>
/// <param name="node">The node.</param>
internal sealed class DocumentPresence(string node)
{
    /// <summary>How long another node's report stays valid.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Maximum number of writers per node.</summary>
    public const int MaxWriters = 64;

    private readonly Dictionary<string, DocumentWriter> _here = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, Report> _elsewhere = new(StringComparer.Ordinal);

    /// <summary>The writers on this node.</summary>
    public IReadOnlyList<DocumentWriter> Here => [.. _here.Values.OrderBy(writer => writer.Session, StringComparer.Ordinal)];

    /// <summary>All writers, sorted by node and then by session.</summary>
    public IReadOnlyList<DocumentWriter> All =>
    [
        .. _elsewhere.Values.SelectMany(report => report.Writers).Concat(Here)
            .OrderBy(writer => writer.Node, StringComparer.Ordinal).ThenBy(writer => writer.Session, StringComparer.Ordinal),
    ];

    /// <summary>Adds or updates a local writer.</summary>
    /// <returns>Whether anything changed.</returns>
    public bool Put(string session, string name, int index)
    {
        var writer = new DocumentWriter(session, name, node, index);
        if (_here.GetValueOrDefault(session) == writer)
            return false;
        _here[session] = writer;
        return true;
    }

    /// <summary>Moves a local writer's cursor.</summary>
    /// <returns>Whether anything changed.</returns>
    public bool Move(string session, int index) => _here.TryGetValue(session, out var writer) && Put(session, writer.Name, index);

    /// <summary>Whether a session is open on this node.</summary>
    public bool Has(string session) => _here.ContainsKey(session);

    /// <summary>Removes a local writer.</summary>
    /// <returns>Whether the session was open.</returns>
    public bool Remove(string session) => _here.Remove(session);

    /// <summary>Records another node's list of writers.</summary>
    /// <param name="from">The reporting node.</param>
    /// <param name="writers">Its writers. Only the first <see cref="MaxWriters"/> are kept.</param>
    /// <param name="now">The time on a monotonic clock.</param>
    /// <returns>Whether the list changed.</returns>
    public bool Take(string from, IReadOnlyList<DocumentWriter> writers, TimeSpan now)
    {
        ArgumentNullException.ThrowIfNull(writers);
        if (string.Equals(from, node, StringComparison.Ordinal))
            return false;
        DocumentWriter[] taken = [.. writers.Take(MaxWriters).Select(writer => writer with { Node = from })];
        var before = _elsewhere.GetValueOrDefault(from)?.Writers ?? [];
        if (taken.Length == 0)
            _elsewhere.Remove(from);
        else
            _elsewhere[from] = new Report(taken, now);
        return !before.SequenceEqual(taken);
    }

    /// <summary>Removes reports older than <see cref="Patience"/>.</summary>
    /// <returns>Whether any was removed.</returns>
    public bool Forget(TimeSpan now)
    {
        string[] silent = [.. _elsewhere.Where(pair => now - pair.Value.At >= Patience).Select(pair => pair.Key)];
        foreach (var from in silent)
            _elsewhere.Remove(from);
        return silent.Length > 0;
    }

    private sealed record Report(DocumentWriter[] Writers, TimeSpan At);
}
