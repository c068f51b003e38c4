using System.CommandLine;
using ActorDist.Course.Tour.Steps;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Course.Tour;

/// <summary><c>lab stage</c>, which <c>demo.sh --stage</c> runs: the talk, live on one page.</summary>
internal static class StageCommand
{
    private const int DefaultPort = 8060;
    private const int DefaultNodes = 5;

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var port = BoundedOption.Number("--port", "The tour's port on loopback.", DefaultPort, 1, ushort.MaxValue);
        var nodes = BoundedOption.Number("--nodes", "The size of the interactive cluster. Experiments start their own.", DefaultNodes, 3, NodeSpec.MaxNodes);
        var freePorts = new Option<bool>("--free-ports") { Description = "Use free ports for the nodes instead of the default ports." };
        var export = new Option<FileInfo?>("--export")
        {
            Description = "Run every step and save the tour as one HTML file that plays offline. Exit code 0: all held, 1: violated, 3: unknown.",
        };
        export.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<FileInfo?>() is { } file && (file.Directory is not { Exists: true } || Directory.Exists(file.FullName)))
                result.AddError($"--export requires a file in an existing directory, but got '{file}'.");
        });
        return new Command("stage", "Serve a guided tour with a live cluster. Examples: demo.sh --stage; demo.sh --stage --export tour.html")
        {
            port, nodes, freePorts, export,
        }.WithAction((parsed, cancellation) =>
            RunAsync(PortOf(parsed, port), parsed.GetValue(nodes), parsed.GetValue(freePorts), parsed.GetValue(export), cancellation));
    }

    /// <summary>The load balancer of a local cluster has the same default port.</summary>
    private static int PortOf(ParseResult parsed, Option<int> port)
    {
        if (parsed.GetResult(port) is { Implicit: false })
            return parsed.GetValue(port);
        return FreePorts.IsFree(DefaultPort) ? DefaultPort : FreePorts.Next();
    }

    private static bool AreDefaultPortsFree(int nodes)
    {
        var ports = ClusterSpec.Of(nodes, "stage", freePorts: false, []).Nodes.SelectMany(node => node.Ports);
        return ports.Append(CloudSpec.DefaultPort).All(FreePorts.IsFree);
    }

    private static async Task<int> RunAsync(int port, int nodes, bool freePorts, FileInfo? export, CancellationToken cancellation)
    {
        var address = $"http://{NodeSpec.Loopback}:{port}/";
        var folder = Directory.CreateTempSubdirectory("actordist-stage-").FullName;
        string[] settings =
        [
            $"actordist.stage.url=\"{address}\"", "actordist.quorum.exchange-every=2s",
            // Phi rises slowly enough to watch, and every node monitors every other.
            $"akka.cluster.failure-detector.threshold={NetworkSteps.PhiThreshold}", "akka.cluster.failure-detector.min-std-deviation=300ms",
            $"akka.cluster.failure-detector.monitored-by-nr-of-members={nodes}",
        ];
        freePorts |= export is not null || !AreDefaultPortsFree(nodes);
        var spec = ClusterSpec.Of(nodes, "stage", freePorts, settings) with { Cloud = CloudSpec.Of(freePorts) };
        try
        {
            await using var director = new Director(
                new ClusterHome(Path.Combine(folder, "cluster")), Path.Combine(folder, "reports"), withClients: export is null);
            await StartProgress.ShowAsync($"starting {nodes} nodes", progress => director.StartAsync(spec, progress, cancellation));
            if (export is not null)
                return await TourExport.RunAsync(director, export, cancellation);
            await using var host = await StageHost.StartAsync(port, director, cancellation);
            Console.WriteLine($"The stage: {address}   Ctrl+C ends it.");
            await host.WaitForShutdownAsync(cancellation);
            return CommandAction.Done;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ClusterException(
                export is null ? $"Cannot serve the tour at {address}: {e.Message} Use another --port." : $"Cannot write {export}: {e.Message}", e);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
