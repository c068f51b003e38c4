using ActorDist.Harness.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>The lab's web server for the cluster in <paramref name="home"/>. It is a separate process, so it outlives any node.</summary>
internal sealed class DashboardProcess(string home, int port) : OwnedProcess(Path.Combine(home, "dashboard"), "dashboard")
{
    public const int DefaultPort = 8080;

    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    public Uri Http { get; } = new($"http://{NodeSpec.Loopback}:{port}/");

    /// <summary>Starts it and waits until it records the cluster.</summary>
    /// <exception cref="ClusterException">It is already running, it ended, or it did not answer in time.</exception>
    public async Task StartAsync(CancellationToken cancellation)
    {
        Launch(Installation.Current.Lab, ["cluster", "serve", "--home", home], [Http.Port]);
        var answers = await Polling.UntilAsync(
            async token => State == NodeState.Ended
                || (await NodeHttp.SendAsync(HttpMethod.Get, new Uri(Http, "lab/history"), body: null, StartTimeout, token)).IsDone,
            StartTimeout,
            TimeSpan.FromMilliseconds(100),
            cancellation);
        if (!answers || State == NodeState.Ended)
            throw new ClusterException($"The dashboard at {Http} does not answer. See {ConsoleLog}.");
    }
}
