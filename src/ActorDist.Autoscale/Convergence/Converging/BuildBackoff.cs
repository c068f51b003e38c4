using ActorDist.Autoscale.Cloud;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>
/// Slows creations down while the cloud accepts them but the builds fail. After a failure, servers are created one at a time with a
/// doubling delay, until a build succeeds or the launch configuration changes.
/// </summary>
internal sealed class BuildBackoff(ConvergerLimits limits)
{
    private const int LongestDelayInRetries = 6;
    private readonly HashSet<string> _building = new(StringComparer.Ordinal);
    private long _launchVersion;
    private long _sinceMs;
    private int _failedAttempts;
    private bool _hasRetried;
    private string _fault = "";

    /// <summary>A single failed attempt is ordinary, and does not put the group into the error state.</summary>
    public IEnumerable<string> Errors => _failedAttempts > 1 ? [$"Servers fail to build: {_fault}"] : [];

    public void Created(string token, long nowMs)
    {
        _building.Add(token);
        (_sinceMs, _hasRetried) = (nowMs, true);
    }

    /// <summary>Updates the backoff from the build results in a listing.</summary>
    /// <param name="servers">The group's servers.</param>
    /// <param name="unlisted">The tokens of created servers that are not among them yet.</param>
    /// <param name="launchVersion">The current launch configuration.</param>
    /// <param name="nowMs">This node's time.</param>
    public void Observe(IReadOnlyList<CloudServer> servers, IReadOnlySet<string> unlisted, long launchVersion, long nowMs)
    {
        var built = servers.Where(server => _building.Contains(server.Token) && server.LaunchVersion == launchVersion).ToList();
        if (launchVersion != _launchVersion || built.Exists(server => server.Status is ServerStatus.Active))
            Reset();
        _launchVersion = launchVersion;
        if (built.Find(server => server.Status is ServerStatus.Error) is { } failed)
        {
            // The builds of one attempt may fail in different rounds.
            _failedAttempts += _hasRetried || _failedAttempts == 0 ? 1 : 0;
            (_sinceMs, _hasRetried) = (nowMs, false);
            _fault = failed.Fault.Length > 0 ? failed.Fault : "the cloud gives no reason";
        }

        _building.IntersectWith(unlisted);
        _building.UnionWith(servers.Where(server => server.Status is ServerStatus.Build).Select(server => server.Token));
    }

    public int MaxCreates(long nowMs)
    {
        var delayMs = Math.Min(
            limits.Poll.TotalMilliseconds * Math.Pow(2, _failedAttempts), limits.LastRetry.TotalMilliseconds * LongestDelayInRetries);
        return _failedAttempts == 0 ? limits.Plan.MaxCreates : Math.Abs(nowMs - _sinceMs) >= delayMs ? 1 : 0;
    }

    public void Reset() => _failedAttempts = 0;
}
