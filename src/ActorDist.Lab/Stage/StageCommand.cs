using System.CommandLine;
using ActorDist.Bench.Commands;
using ActorDist.Lab.Processes;
using ActorDist.Testbed.Processes;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Lab.Stage;

/// <summary><c>lab stage</c>, which <c>demo.sh --stage</c> runs: the talk, live on one page.</summary>
internal static class StageCommand
{
    private const int DefaultPort = 8060;
    private const int DefaultNodes = 5;

    /// <summary>The command.</summary>
    public static Command Create()
    {
        var port = BoundedOption.Number("--port", "The tour's port on loopback.", DefaultPort, 1, ushort.MaxValue);
        var nodes = BoundedOption.Number("--nodes", "The size of the interactive cluster. Experiments start their own.", DefaultNodes, 3, NodeSpec.MaxNodes);
        var freePorts = new Option<bool>("--free-ports") { Description = "Give the nodes ports that are free instead of the documented ones." };
        return new Command("stage", "Serve a guided tour with a live cluster. Example: demo.sh --stage")
        {
            port, nodes, freePorts,
        }.WithAction((parsed, cancellation) => RunAsync(parsed.GetValue(port), parsed.GetValue(nodes), parsed.GetValue(freePorts), cancellation));
    }

    private static async Task<int> RunAsync(int port, int nodes, bool freePorts, CancellationToken cancellation)
    {
        var address = $"http://{NodeSpec.Loopback}:{port}/";
        var folder = Directory.CreateTempSubdirectory("actordist-stage-").FullName;
        var spec = ClusterSpec.Of(nodes, "stage", freePorts, [$"actordist.stage.url=\"{address}\"", "actordist.quorum.exchange-every=2s"]) with
        {
            Cloud = CloudSpec.Of(freePorts),
        };
        try
        {
            await using var director = new Director(new ClusterHome(Path.Combine(folder, "cluster")), Path.Combine(folder, "reports"));
            await StartProgress.ShowAsync($"starting {nodes} nodes", progress => director.StartAsync(spec, progress, cancellation));
            await using var host = await StageHost.StartAsync(port, director, cancellation);
            Console.WriteLine($"The stage: {address}   Ctrl+C ends it.");
            await host.WaitForShutdownAsync(cancellation);
            return CommandAction.Done;
        }
        catch (IOException e)
        {
            throw new ClusterException($"The page cannot be served at {address}: {e.Message} Take another --port.", e);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
