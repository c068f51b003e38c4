using System.Collections.Concurrent;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>Runs one process for each server in the ledger. Only the ledger's writer changes the fleet.</summary>
internal sealed class ServerFleet : IAsyncDisposable
{
    /// <summary>A server beyond the limit has no process. That happens if the cloud restarts with a lower limit.</summary>
    private readonly ConcurrentDictionary<string, ServerProcess?> _servers = new(StringComparer.Ordinal);
    private readonly HashSet<string> _knownFailures = new(StringComparer.Ordinal);
    private readonly ServerProgram _program;
    private readonly ServerPidFiles _pids;
    private readonly IDisposable _lock;

    /// <exception cref="ClusterException">The program does not exist.</exception>
    /// <exception cref="IOException">Another cloud runs this ledger's servers.</exception>
    public ServerFleet(RealServerSpec spec, string ledger)
    {
        Limit = spec.Limit;
        Backends = new BackendTable(ActiveServer);
        Health = new ServerHealthChecks(ActiveServer);
        _program = ServerProgram.Of(spec);
        _pids = new ServerPidFiles(ledger);
        _lock = _pids.Lock();
    }

    public int Limit { get; }

    public BackendTable Backends { get; }

    public ServerHealthChecks Health { get; }

    /// <summary>Adds the state of a server's process to its record in the ledger.</summary>
    public CloudServer Describe(CloudServer recorded, bool hasLaunchConfiguration)
    {
        var server = recorded with { DefaultBalancer = hasLaunchConfiguration ? null : LoadBalancerHost.DefaultId };
        var isBuilt = server.Status is "ACTIVE";
        if (!_servers.TryGetValue(server.Id, out var process))
            return isBuilt ? server with { Status = "BUILD" } : server;
        if (process is null)
            return server with { Status = isBuilt ? "ERROR" : server.Status, Fault = $"it exceeds --max-servers {Limit}" };

        return server with
        {
            Status = isBuilt ? process.Status : server.Status,
            Fault = process.Fault,
            Pid = process.Pid,
            Requests = process.Requests,
        };
    }

    /// <summary>The servers that have failed since the last call.</summary>
    public List<string> TakeFailures()
    {
        _knownFailures.IntersectWith(_servers.Keys);
        var failed = _servers.Where(server => server.Value is null or { Status: "ERROR" }).Select(server => server.Key);
        return [.. failed.Where(_knownFailures.Add)];
    }

    /// <summary>Restarts the servers of an earlier run. In BUILD, the autoscaler would delete the old ones as timed out.</summary>
    public async Task RebootAsync(IReadOnlyList<string> servers, CancellationToken cancellation)
    {
        await _pids.KillAllAsync(cancellation);
        Start(servers, "HARD_REBOOT");
    }

    /// <summary>Kills the processes of all other servers, and then starts the missing ones.</summary>
    public async Task MatchAsync(IReadOnlyList<string> servers)
    {
        foreach (var id in _servers.Keys.Except(servers, StringComparer.Ordinal))
        {
            if (_servers.TryRemove(id, out var server) && server is not null)
                await server.DisposeAsync();
        }

        Start(servers, "BUILD");
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await MatchAsync([]);
        _lock.Dispose();
    }

    private ServerProcess? ActiveServer(string id) => _servers.GetValueOrDefault(id) is { Status: "ACTIVE" } server ? server : null;

    private void Start(IReadOnlyList<string> servers, string status)
    {
        foreach (var id in servers.Where(id => !_servers.ContainsKey(id)))
        {
            var fits = _servers.Count < Limit;
            _servers[id] = fits ? new ServerProcess(id, status, _program, _pids, Health) : null;
            if (!fits)
                Console.WriteLine($"{id} is ERROR: it exceeds --max-servers {Limit}");
        }
    }
}
