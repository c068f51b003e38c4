using ActorDist.Testbed.Processes;
using Yarp.ReverseProxy.Configuration;
using Yarp.ReverseProxy.Health;
using Yarp.ReverseProxy.Model;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary>
/// Lets YARP's active health checks find hung servers. Any HTTP response passes, because the user's program need not have a page at /.
/// </summary>
/// <param name="find">Returns a server, or null if it is no longer active.</param>
internal sealed class ServerHealthChecks(Func<string, ServerProcess?> find) : IActiveHealthCheckPolicy
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private readonly Lock _gate = new();

    /// <summary>Each server is a YARP cluster of its own, so that a hung one does not delay the checks of the others.</summary>
    private readonly Dictionary<string, ClusterConfig> _servers = new(StringComparer.Ordinal);

    public InMemoryConfigProvider Configuration { get; } = new([], []);

    public string Name => "AnyResponse";

    public void Add(string server, int port)
    {
        var check = new ActiveHealthCheckConfig { Enabled = true, Interval = Interval, Timeout = Timeout, Policy = Name };
        var destination = new DestinationConfig { Address = $"http://{NodeSpec.Loopback}:{port}/" };
        lock (_gate)
        {
            _servers[server] = new ClusterConfig
            {
                ClusterId = server,
                HealthCheck = new HealthCheckConfig { Active = check },
                Destinations = new Dictionary<string, DestinationConfig>(StringComparer.Ordinal) { [server] = destination },
            };
            Configuration.Update([], [.. _servers.Values]);
        }
    }

    public void Remove(string server)
    {
        lock (_gate)
        {
            if (_servers.Remove(server))
                Configuration.Update([], [.. _servers.Values]);
        }
    }

    public void ProbingCompleted(ClusterState cluster, IReadOnlyList<DestinationProbingResult> probingResults)
    {
        foreach (var result in probingResults)
            find(cluster.ClusterId)?.RecordHealthCheck(wasAnswered: result.Response is not null);
    }
}
