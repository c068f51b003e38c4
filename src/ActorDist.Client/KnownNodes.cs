namespace ActorDist.Client;

/// <summary>The addresses that a client may use, their cluster, and the order in which to try them.</summary>
/// <remarks>
/// The addresses that the program gave define the cluster. If one leads to a new cluster and none to the old, as after a restore, the
/// client follows it. A discovered address never changes the cluster.
/// </remarks>
internal sealed class KnownNodes(IReadOnlyList<Uri> given, bool hasToken)
{
    /// <summary>A node counts as silent once cancelled calls have waited this long for it in total, with no answer between them.</summary>
    private static readonly TimeSpan LongestUnansweredWait = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Dictionary<Uri, long> _nextProbeMs = [];

    /// <summary>The given and the admitted addresses, starting where the preference stands. Arrays are replaced, never changed.</summary>
    private volatile Uri[] _order = [.. given.Distinct()];

    /// <summary>The discovered addresses that have not answered a probe yet. A firewall may lie between them and this client.</summary>
    private volatile Uri[] _unproven = [];
    private volatile Uri[] _avoided = [];
    private volatile Uri[] _validHere = [];
    private volatile string? _clusterId;
    private volatile TaskCompletionSource _nextRestore = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private TimeSpan _unansweredWait;
    private long _nextRefreshMs = long.MinValue;

    /// <summary>Null until a given address has sent it.</summary>
    public string? ClusterId => _clusterId;

    /// <summary>The usable addresses. The avoided ones come last.</summary>
    public IReadOnlyList<Uri> InPreferredOrder => _avoided.Length == 0 ? _order : [.. _order.OrderBy(IsAvoided)];

    public Uri Preferred => InPreferredOrder[0];

    /// <summary>Whether there is or may soon be a second address.</summary>
    public bool HasChoice => _order.Length + _unproven.Length > 1;

    /// <summary>Completes when the avoidance of any node ends.</summary>
    public Task NextRestore => _nextRestore.Task;

    public bool IsAvoided(Uri node) => Array.IndexOf(_avoided, node) >= 0;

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
        lock (_lock)
            StartAt(Array.IndexOf(_order, node));
    }

    /// <summary>Makes later calls start at the next node. Many calls that fail on one node move the preference only once.</summary>
    public void Leave(Uri node)
    {
        lock (_lock)
        {
            if (node == Preferred)
                StartAfter(node);
        }
    }

    /// <summary>Makes a sick node the last resort, until <see cref="Restore"/>.</summary>
    public void Avoid(Uri node)
    {
        lock (_lock)
        {
            if (IsAvoided(node) || !_order.Contains(node))
                return;

            Leave(node);
            _avoided = [.. _avoided, node];
        }
    }

    /// <summary>Ends the avoidance of a node. The preference stays where it is.</summary>
    public void Restore(Uri node)
    {
        if (!IsAvoided(node))
            return;

        lock (_lock)
        {
            var preferred = Preferred;
            _avoided = Array.FindAll(_avoided, other => other != node);
            if (!IsAvoided(preferred))
                StartAt(Array.IndexOf(_order, preferred));

            _nextRestore.SetResult();
            _nextRestore = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }

    /// <summary>Makes a discovered address usable, because it has answered a probe.</summary>
    public void Admit(Uri node)
    {
        lock (_lock)
        {
            if (!_unproven.Contains(node))
                return;

            _unproven = Array.FindAll(_unproven, other => other != node);
            _order = [.. _order, node];
        }
    }

    /// <summary>Returns the avoided and unproven addresses that the caller must now probe.</summary>
    public IReadOnlyList<Uri> TakeDueProbes(long nowMs)
    {
        if (_avoided.Length + _unproven.Length == 0)
            return [];

        lock (_lock)
        {
            Uri[] due = [.. _avoided.Concat(_unproven).Where(node => nowMs >= _nextProbeMs.GetValueOrDefault(node, long.MinValue))];
            foreach (var node in due)
                _nextProbeMs[node] = nowMs + (long)ProbeInterval.TotalMilliseconds;

            return due;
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
                StartAfter(node);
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

    private bool WouldExposeToken(Uri address) => hasToken && TokenExposure.IsExposedAt(address);

    private void ReplaceDiscovered(Uri[] discovered)
    {
        var givenAuthorities = given.Select(node => node.Authority).ToHashSet(StringComparer.OrdinalIgnoreCase);
        Uri[] added = [.. discovered.Where(node => !givenAuthorities.Contains(node.Authority))];
        Uri[] usable = [.. given.Union(added.Intersect(_order))];
        _order = Rotate(usable, Array.IndexOf(usable, Preferred));
        _unproven = [.. added.Except(usable)];
        _avoided = [.. _avoided.Intersect(usable)];
        _nextProbeMs.Clear();
    }

    private void StartAfter(Uri node) => StartAt(Array.IndexOf(_order, node) + 1);

    private void StartAt(int index)
    {
        _order = Rotate(_order, index);
        _unansweredWait = TimeSpan.Zero;
    }

    private static Uri[] Rotate(Uri[] nodes, int first) => first > 0 ? [.. nodes[first..], .. nodes[..first]] : nodes;
}
