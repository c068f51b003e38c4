using System.CommandLine;
using System.Net;
using ActorDist.Core;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Testbed.Processes;
using Microsoft.Data.Sqlite;

namespace ActorDist.Lab.Cloud;

/// <summary><c>lab cloud</c>: the simulated cloud as a process of its own.</summary>
internal static class CloudCommand
{
    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var host = new Option<string>("--host") { Description = "The loopback address to listen on.", DefaultValueFactory = _ => NodeSpec.Loopback };
        var port = new Option<int>("--port") { Description = "The port to listen on. 0 picks a free port.", DefaultValueFactory = _ => 8070 };
        var ledger = new Option<string>("--ledger") { Description = "The SQLite file that records every change.", Required = true };
        var build = new Option<string>("--build-time") { Description = "How long a server builds: 0, 500ms, 2s.", DefaultValueFactory = _ => "500ms" };
        var quota = new Option<int>("--quota") { Description = "The maximum number of servers per group.", DefaultValueFactory = _ => CloudOptions.UsualQuota };
        var servers = new RealServerOptions();
        var balancer = BoundedOption.Number(
            "--balancer-port", "The port of the real servers' load balancers.", RealServerSpec.DefaultBalancerPort, 1, ushort.MaxValue);
        var directory = new Option<string>("--server-directory")
        {
            Description = "The working directory of --server-program.",
            DefaultValueFactory = _ => ".",
        };
        return new Command(
            "cloud",
            "Run a simulated cloud until Ctrl+C. Its ledger records every change. Example: lab.sh cloud --ledger cloud.db")
        {
            host, port, ledger, build, quota, servers.Enabled, servers.Program, servers.Limit, directory, balancer,
        }.WithAction((parsed, cancellation) => RunAsync(
            new CloudOptions(
                parsed.GetValue(port), Path.GetFullPath(parsed.GetRequiredValue(ledger)), BuildTime(parsed.GetRequiredValue(build)), parsed.GetValue(quota))
            {
                Host = Host(parsed.GetRequiredValue(host)),
                Servers = servers.Read(parsed, parsed.GetValue(balancer), parsed.GetRequiredValue(directory)),
            },
            cancellation));
    }

    private static async Task<int> RunAsync(CloudOptions options, CancellationToken cancellation)
    {
        if (options.Port is < 0 or > ushort.MaxValue || options.Quota < 1)
        {
            throw new ClusterException($"--port must be 0 to {ushort.MaxValue} and --quota at least 1; got {options.Port} and {options.Quota}.");
        }

        try
        {
            await using var host = await CloudHost.StartAsync(options, TimeProvider.System, cancellation);
            Console.WriteLine($"cloud at {host.Address}, ledger {options.Ledger}");
            if (options.Servers is { } real)
                Console.WriteLine($"load balancer at {real.Balancer}, for up to {real.Limit} real servers");
            await host.WaitAsync(cancellation);
            return host.Failure is null ? CommandAction.Done : throw new ClusterException($"The ledger {options.Ledger} failed: {host.Failure.Message}");
        }
        catch (Exception e) when (e is IOException or SqliteException)
        {
            throw new ClusterException($"The cloud cannot run with port {options.Port} and ledger {options.Ledger}: {e.Message}", e);
        }
    }

    private static IPAddress Host(string text) => IPAddress.TryParse(text, out var host) && IPAddress.IsLoopback(host)
        ? host
        : throw new ClusterException($"--host takes a loopback address, because the cloud has no authentication; got '{text}'.");

    public static TimeSpan BuildTime(string text) =>
        DurationText.TryParse(text, out var time) && time >= TimeSpan.Zero && time <= CloudOptions.MaxBuildTime
            ? time
            : throw new ClusterException($"--build-time takes 0 to {DurationText.Format(CloudOptions.MaxBuildTime)}, such as 500ms; got '{text}'.");
}
