using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Starts the dashboard and the cloud. The caller must hold the cluster's lock.</summary>
internal static class SideProcesses
{
    /// <summary>Starts the dashboard if it has ended. A failure is only a warning, because the nodes work without it.</summary>
    public static async Task StartDashboardAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Dashboard is not { State: NodeState.Ended, Http.Port: var port })
            return;
        if (!FreePorts.IsFree(port))
            home.Save(home.Spec with { DashboardPort = AnotherPort(port, "the dashboard") });

        try
        {
            await home.Dashboard!.StartAsync(cancellation);
        }
        catch (ClusterException e)
        {
            await Console.Error.WriteLineAsync($"Warning: {e.Message}");
        }
    }

    public static void PrintDashboard(ClusterHome home)
    {
        if (home.Dashboard is { State: NodeState.Running } dashboard)
            Console.WriteLine($"Dashboard: {dashboard.Http}");
    }

    /// <summary>Starts the cloud if it has ended.</summary>
    public static async Task StartCloudAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Cloud is not { State: NodeState.Ended })
            return;

        home.Save(WithFreeBalancerPort(home.Spec));
        await home.Cloud.StartAsync(cancellation);
    }

    /// <summary>Moves the load balancer if its port is taken, for example by the guided tour.</summary>
    public static ClusterSpec WithFreeBalancerPort(ClusterSpec spec)
    {
        if (spec.Cloud?.Servers is not { } servers || FreePorts.IsFree(servers.BalancerPort))
            return spec;

        var moved = servers with { BalancerPort = AnotherPort(servers.BalancerPort, "the load balancer") };
        return spec with { Cloud = spec.Cloud with { Servers = moved } };
    }

    private static int AnotherPort(int taken, string user)
    {
        var port = FreePorts.Next();
        Console.Error.WriteLine($"Warning: port {taken} is in use, so {user} gets another: {port}.");
        return port;
    }
}
