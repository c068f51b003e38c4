using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;

namespace ActorDist.Course.Experiments.Scaling;

/// <summary>Scales web server processes under traffic. The evidence comes from the operating system and the web clients.</summary>
internal sealed class RealServers : IClusterExperiment
{
    /// <inheritdoc/>
    public string Name => "real-servers";

    /// <inheritdoc/>
    public string Claim =>
        "While a group of web servers grows, loses its owner and shrinks, the operating system shows exactly the requested processes, "
        + "and no web request fails.";

    /// <inheritdoc/>
    public string Explanation =>
        "The desired size is stored in a register, so a new owner continues from it and compares it with the servers that exist. A "
        + "server is drained from the load balancer before it is deleted.";

    /// <inheritdoc/>
    public ClusterSpec Cluster => ClusterSpec.Of(3, "lab", freePorts: true, []) with
    {
        Cloud = CloudSpec.Of(freePort: true, "0") with
        {
            Servers = new RealServerSpec(Program: null, Environment.CurrentDirectory, RealServerSpec.DefaultLimit, FreePorts.Next()),
        },
    };

    /// <inheritdoc/>
    public bool NeedsSharedNetwork => true;

    /// <inheritdoc/>
    public async Task<Finding> RunAsync(ExperimentCluster cluster, CancellationToken cancellation)
    {
        await using var traffic = new WebTraffic(cluster.Cloud.Spec.Servers!.Balancer);
        return await new RealServersRun(cluster, traffic, cancellation).RunAsync();
    }
}
