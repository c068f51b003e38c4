namespace ActorDist.Client;

/// <summary>The addresses that a client may use, their cluster, and the order in which to try them.</summary>
/// <remarks>
/// The addresses that the program gave define the cluster. If one leads to a new cluster and none to the old, as after a restore, the
/// client follows it. A discovered address never changes the cluster.
/// </remarks>
internal sealed class KnownNodes(IReadOnlyList<Uri> given, bool hasToken)
{
    /// <summary>A node counts as silent once cancelled calls have waited this long for it in total, with no answer between them.</summary>
    public static readonly TimeSpan LongestUnansweredWait = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(30);

    private readonly Lock _lock = new();

    /// <summary>The preferred node is first. The array is replaced, never changed.</summary>
    private volatile Uri[] _order = [.. given.Distinct()];
    private volatile Uri[] _validHere = [];
    private volatile string? _clusterId;
    private TimeSpan _unansweredWait;
    private long _answers;
    private long _nextRefreshMs = long.MinValue;

    /// <summary>Null until a given address has sent it. Nodes of 0.1.1329 and earlier send none.</summary>
    public string? ClusterId => _clusterId;

    public IReadOnlyList<Uri> InPreferredOrder => _order;

    public Uri Preferred => _order[0];

    /// <summary>How many calls the preferred nodes have answered.</summary>
    public long Answers => Interlocked.Read(ref _answers);

    public bool IsGiven(Uri node) => given.Contains(node);

    /// <summary>The cluster that a request to this address must name, if any. An only given address defines the cluster.</summary>
    public string? ClusterRequiredAt(Uri node) => given.Count == 1 && IsGiven(node) ? null : _clusterId;

    /// <inheritdoc cref="MemberList.IsValidHere"/>
    public bool IsValidHere(Uri node)
    {
        // A tunnel that keeps the port number looks like a direct connection, so only the cluster ID proves a loopback address.
        if (node.IsLoopback && _clusterId is not null)
            return false;

        return Array.IndexOf(_validHere, node) >= 0;
    }

    /// <summary>Makes later calls start at a node that has just answered.</summary>
    public void Prefer(Uri node)
    {
        Interlocked.Increment(ref _answers);
        lock (_lock)
            StartAt(Array.IndexOf(_order, node));
    }

    /// <summary>Makes later calls start at the next node. Many calls that fail on one node move the preference only once.</summary>
    public void Leave(Uri node)
    {
        lock (_lock)
        {
            if (node == Preferred)
                StartAt(1);
        }
    }

    /// <summary>Records a cancelled attempt. A program with a deadline shorter than the timeout must leave a silent node too.</summary>
    public void CancelledAfter(Uri node, TimeSpan waited)
    {
        lock (_lock)
        {
            if (node != Preferred || waited <= TimeSpan.Zero)
                return;

            _unansweredWait += waited;
            if (_unansweredWait >= LongestUnansweredWait)
                StartAt(1);
        }
    }

    /// <summary>Records the cluster ID in a reply.</summary>
    public void LearnCluster(Uri node, string? clusterId)
    {
        if (clusterId is null || !IsGiven(node))
            return;

        lock (_lock)
        {
            if (IsAnotherCluster(clusterId))
            {
                ReplaceDiscovered([]);
                _validHere = [];
                _nextRefreshMs = long.MinValue;
            }

            _clusterId = clusterId;
        }
    }

    /// <summary>Whether both IDs are known, and differ.</summary>
    public bool IsAnotherCluster(string? clusterId) =>
        clusterId is not null && _clusterId is { } own && !string.Equals(own, clusterId, StringComparison.Ordinal);

    /// <summary>Returns true to the one caller that must now fetch the member list.</summary>
    public bool TakeDueRefresh(long nowMs)
    {
        lock (_lock)
        {
            if (nowMs < _nextRefreshMs)
                return false;

            _nextRefreshMs = nowMs + (long)RefreshInterval.TotalMilliseconds;
            return true;
        }
    }

    /// <summary>Replaces the discovered addresses.</summary>
    public void LearnMembers(MemberList members)
    {
        var usable = members.Addresses.Where(address => !WouldExposeToken(address)).ToArray();
        lock (_lock)
        {
            _validHere = Array.FindAll(usable, members.IsValidHere);
            ReplaceDiscovered(usable);
        }
    }

    private bool WouldExposeToken(Uri address) => hasToken && !Connections.UsesTls(address) && !address.IsLoopback;

    private void ReplaceDiscovered(Uri[] discovered)
    {
        var givenAuthorities = given.Select(node => node.Authority).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var added = discovered.Where(node => !givenAuthorities.Contains(node.Authority));
        Uri[] nodes = [.. given.Union(added)];
        _order = Rotate(nodes, Array.IndexOf(nodes, Preferred));
    }

    private void StartAt(int index)
    {
        _order = Rotate(_order, index);
        _unansweredWait = TimeSpan.Zero;
    }

    private static Uri[] Rotate(Uri[] nodes, int first) => first > 0 ? [.. nodes[first..], .. nodes[..first]] : nodes;
}
