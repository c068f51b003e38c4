using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>
/// Tracks the owner's changes that listings may not show yet. A cloud acknowledges a create call before it lists the server, and keeps
/// listing a deleted server for a while. Not thread-safe.
/// </summary>
/// <param name="lag">How long a change may take to appear in listings.</param>
internal sealed class RecentChanges(TimeSpan lag)
{
    private readonly Dictionary<string, long> _created = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (long FirstMs, long LastMs, int Calls)> _deleted = new(StringComparer.Ordinal);
    private readonly HashSet<string> _removed = new(StringComparer.Ordinal);
    private readonly List<PlanStep.Create> _unanswered = [];

    /// <summary>The cloud confirmed that a server was deleted or has left the group.</summary>
    public void Removed(string server) => _removed.Add(server);

    /// <summary>The known servers that a complete listing would show.</summary>
    public IReadOnlyList<CloudServer> Expected(IReadOnlyList<CloudServer> known)
    {
        _removed.IntersectWith(known.Select(server => server.Id));
        return [.. known.Where(server => !_removed.Contains(server.Id) && ServerDestinies.Of(server.Status) is not ServerDestiny.Gone)];
    }

    public void CreationEnded(PlanStep.Create create, CloudOutcome outcome)
    {
        if (outcome is CloudOutcome.Busy)
            return;
        _unanswered.RemoveAll(other => string.Equals(other.Order.Token, create.Order.Token, StringComparison.Ordinal));
        if (outcome is CloudOutcome.Unknown)
            _unanswered.Add(create);
    }

    /// <summary>
    /// Repeats unanswered creations in place of new ones. Their servers may exist unlisted, and a new token would create a second one.
    /// </summary>
    public IEnumerable<PlanStep> WithRetries(IReadOnlyList<PlanStep> steps, long launchVersion)
    {
        _unanswered.RemoveAll(create => create.Order.LaunchVersion != launchVersion);
        var creates = steps.OfType<PlanStep.Create>().ToArray();
        return steps.Where(step => step is not PlanStep.Create)
            .Concat(_unanswered.UnionBy(creates, create => create.Order.Token, StringComparer.Ordinal).Take(creates.Length));
    }

    public void Created(string token, long nowMs) => _created[token] = nowMs;

    /// <summary>Counts a server's delete calls, and records the times of the first and the latest.</summary>
    public void Deleted(string server, long nowMs)
    {
        var before = _deleted.GetValueOrDefault(server, (FirstMs: nowMs, LastMs: nowMs, Calls: 0));
        _deleted[server] = (before.FirstMs, nowMs, before.Calls + 1);
    }

    /// <summary>The servers that were still listed after this many acknowledged delete calls, and so were deleted again.</summary>
    public IEnumerable<string> ListedAfter(int deleteCalls) =>
        _deleted.Where(each => each.Value.Calls > deleteCalls).Select(each => each.Key).Order(StringComparer.Ordinal);

    /// <summary>
    /// Returns the changes that a listing does not show yet. A created server that is overdue is dropped, so the planner requests it again.
    /// </summary>
    public ListingGap Compare(IReadOnlyList<CloudServer> servers, long nowMs)
    {
        var tokens = servers.Select(server => server.Token).ToHashSet(StringComparer.Ordinal);
        var there = servers.Where(server => ServerDestinies.Of(server.Status) is not ServerDestiny.Gone).Select(server => server.Id)
            .ToHashSet(StringComparer.Ordinal);
        _unanswered.RemoveAll(create => tokens.Contains(create.Order.Token));
        foreach (var (token, atMs) in _created)
        {
            if (tokens.Contains(token) || IsOver(atMs))
                _created.Remove(token);
        }

        foreach (var server in _deleted.Keys)
        {
            if (!there.Contains(server))
                _deleted.Remove(server);
        }

        return new ListingGap(
            _created.Keys.ToHashSet(StringComparer.Ordinal),
            _deleted.Where(each => !IsOver(each.Value.LastMs)).Select(each => each.Key).ToHashSet(StringComparer.Ordinal),
            _deleted.Where(each => IsOver(each.Value.FirstMs)).Select(each => each.Key).ToHashSet(StringComparer.Ordinal));

        bool IsOver(long sinceMs) => nowMs - sinceMs >= lag.TotalMilliseconds;
    }
}
