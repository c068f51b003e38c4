using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Lab.Applications;

namespace ActorDist.Lab.Launcher;

/// <summary><c>lab cluster restart</c>. The script builds the ActorDist node before it runs this.</summary>
internal static class RestartCommand
{
    public static Command Create()
    {
        var names = new Argument<string[]>("name") { Description = "Nodes such as n1. Default: all.", Arity = ArgumentArity.ZeroOrMore };
        names.Validators.Add(result =>
        {
            if (result.Tokens.FirstOrDefault(token => token.Value.StartsWith('-')) is { } option)
                result.AddError($"Unrecognized option '{option.Value}'.");
        });
        var json = new Option<bool>("--json") { Description = "Print one JSON object at the end instead of a line per node." };
        var previous = new Option<bool>("--previous") { Description = "Return an application to its previous build, without building." };
        return new Command(
            "restart",
            "Build the current code, and replace the nodes one at a time. They keep their data. A failed build changes no node. A failed "
            + "start, or a new problem in an application, leaves the remaining ones running. All exit with code 1. "
            + "Example: cluster.sh restart")
        {
            names, previous, json,
        }.WithAction((parsed, cancellation) => RunAsync(
            ClusterCommand.OpenHome(parsed), parsed.GetValue(names) ?? [], parsed.GetValue(previous), parsed.GetValue(json), cancellation));
    }

    private static async Task<int> RunAsync(ClusterHome home, string[] names, bool reverts, bool isJson, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var restart = new RollingRestart(home, names);
        await restart.RequireHealthyLinksAsync(cancellation);
        NewProblemGuard? guard = null;
        if (reverts)
        {
            await AppBuilds.RevertAsync(home, cancellation);
        }
        else
        {
            var notice = LaunchNotice.Of(home, home.Spec).ToList();
            await AppBuilds.RebuildAsync(home, cancellation);
            foreach (var line in LaunchNotice.Of(home, home.Spec).Except(notice, StringComparer.Ordinal))
                await Console.Error.WriteLineAsync(line);
            guard = await NewProblemGuard.StartAsync(home, cancellation);
        }

        var steps = await restart.PlanAsync(cancellation);
        if (reverts)
            steps = [.. steps.Where(step => Array.Exists(step, name => LacksLatestBuild(home, home.Node(name))))];
        foreach (var step in steps)
        {
            var began = clock.Elapsed;
            await StartProgress.ShowAsync(
                $"restarting {Names.Of(step)}", progress => restart.ReplaceAsync(step, guard, progress, cancellation));
            if (!isJson)
                Console.WriteLine($"Restarted {Names.Of(step)} in {(clock.Elapsed - began).TotalSeconds:0.0} s.");
        }

        var oldCode = OldCode.NodesOf(home);
        if (isJson)
        {
            var restarted = steps.SelectMany(step => step);
            var result = new { Restarted = restarted, OldCode = oldCode, Seconds = Math.Round(clock.Elapsed.TotalSeconds, 1) };
            Console.WriteLine(JsonSerializer.Serialize(result, JsonSerializerOptions.Web));
        }
        else if (reverts)
        {
            var rest = home.Alive.Where(node => LacksLatestBuild(home, node)).Select(node => node.Name).ToList();
            Console.WriteLine(rest.Count == 0 ? "All running nodes have the previous build." : $"The new build runs on {Names.Of(rest)}.");
        }
        else
        {
            Console.WriteLine(OldCode.Describe(oldCode) ?? "All running nodes have the current code.");
        }

        return CommandAction.Done;
    }

    private static bool LacksLatestBuild(ClusterHome home, NodeProcess node) =>
        !home.Spec.App!.BuildOf(node.Spec.Number).IsSameAs(node.Build);
}
