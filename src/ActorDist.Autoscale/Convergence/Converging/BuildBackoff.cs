using ActorDist.Autoscale.Cloud;
using ActorDist.Autoscale.Convergence.Planning;

namespace ActorDist.Autoscale.Convergence.Converging;

/// <summary>
/// Slows creations down while the cloud accepts them but the builds fail. After a failure, servers are created one at a time with a
/// doubling delay, until a build succeeds or the launch configuration changes. The deaths in a crash loop count as failed builds.
/// </summary>
internal sealed class BuildBackoff(ConvergerLimits limits)
{
    private const int LongestDelayInRetries = 6;
    private readonly HashSet<string> _building = new(StringComparer.Ordinal);
    private EarlyDeaths _deaths = new();
    private long _launchVersion;
    private long _sinceMs;
    private int _failedAttempts;
    private bool _hasRetried;
    private string _fault = "";

    /// <summary>A single failed attempt is ordinary, and does not put the group into the error state.</summary>
    public IReadOnlyList<string> Errors
    {
        get
        {
            if (_deaths.IsCrashLoop)
                return [$"Servers fail after starting: {_fault}"];
            return _failedAttempts > 1 ? [$"Servers fail to build: {_fault}"] : [];
        }
    }

    public void Created(string token, long nowMs)
    {
        _building.Add(token);
        _sinceMs = nowMs;
        _hasRetried = true;
    }

    /// <summary>Updates the backoff from the build results in a listing.</summary>
    /// <param name="servers">The group's servers.</param>
    /// <param name="unlisted">The tokens of created servers that are not among them yet.</param>
    /// <param name="goal">The group's desired state.</param>
    /// <param name="nowMs">This node's time.</param>
    public void Observe(IReadOnlyList<CloudServer> servers, IReadOnlySet<string> unlisted, ConvergenceGoal goal, long nowMs)
    {
        if (goal.LaunchVersion != _launchVersion)
        {
            _launchVersion = goal.LaunchVersion;
            _failedAttempts = 0;
            _deaths = new EarlyDeaths();
        }

        var built = servers.Where(server => _building.Contains(server.Token) && server.LaunchVersion == _launchVersion).ToList();
        foreach (var server in built.Where(server => server.Status is ServerStatus.Active))
        {
            _failedAttempts = 0;
            _deaths.Started(server, nowMs);
        }

        if (built.Find(server => server.Status is ServerStatus.Error) is { } failed)
        {
            // The builds of one attempt may fail in different rounds.
            if (_hasRetried || _failedAttempts == 0)
                _failedAttempts++;
            _hasRetried = false;
            RecordFailure(failed, nowMs);
        }

        var wanted = servers.Where(server => !goal.Victims.Contains(server.Id));
        if (_deaths.Observe(wanted, nowMs) is { } dead)
            RecordFailure(dead, nowMs);

        _building.IntersectWith(unlisted);
        _building.UnionWith(servers.Where(server => server.Status is ServerStatus.Build).Select(server => server.Token));
    }

    public int MaxCreates(long nowMs)
    {
        var failures = _failedAttempts;
        if (_deaths.IsCrashLoop)
            failures += _deaths.Generations;
        if (failures == 0)
            return limits.Plan.MaxCreates;

        var longestMs = limits.LastRetry.TotalMilliseconds * LongestDelayInRetries;
        var delayMs = Math.Min(limits.Poll.TotalMilliseconds * Math.Pow(2, failures), longestMs);
        return Math.Abs(nowMs - _sinceMs) >= delayMs ? 1 : 0;
    }

    public void Converged()
    {
        _failedAttempts = 0;
        _deaths.Converged();
    }

    private void RecordFailure(CloudServer server, long nowMs)
    {
        _sinceMs = nowMs;
        _fault = server.Fault.Length > 0 ? server.Fault : "the cloud gives no reason";
    }
}
