using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Rewriting;

namespace ActorDist.Lab.Applications;

/// <summary>Tells the user in which environment an application runs, and what differs from <c>dotnet run</c>.</summary>
internal static class LaunchNotice
{
    private static readonly string[] JitSettings = ["DOTNET_TieredPGO", "DOTNET_TC_CallCountThreshold", "DOTNET_TC_CallCountingDelayMs"];

    /// <summary>No lines for ActorDist nodes.</summary>
    public static IEnumerable<string> Of(ClusterHome home, ClusterSpec spec)
    {
        if (spec.App is not { } app)
            yield break;

        foreach (var nodes in spec.Nodes.GroupBy(node => app.BuildOf(node.Number).Origin).Where(same => same.Key.Group is not null))
        {
            var build = app.BuildOf(nodes.First().Number);
            var place = build.IsMember ? "" : ", outside the cluster";
            yield return $"The group {nodes.Key.Group} runs {build.Name} on {Names.Of(nodes.Select(node => node.Name))}{place}.";
        }

        foreach (var node in spec.Nodes.DistinctBy(node => app.BuildOf(node.Number).Project, StringComparer.Ordinal))
        {
            var build = app.BuildOf(node.Number);
            var variables = new ProcessStartInfo().Environment;
            var environment = new AppLaunch(home.Folder, spec, node, build, spec.Seeds()).SetVariables(variables);
            var profile = build.Profile is null ? "without a launch profile" : $"with the launch profile {build.Profile.Name}";
            yield return $"{build.Name} runs as {environment.Name}, {profile}. Unlike with dotnet run:";
            if (!environment.IsNamed)
                yield return "  Nothing names an environment. To run as Production, pass: --env DOTNET_ENVIRONMENT=Production";
            yield return app.OwnJoin || !build.IsMember
                ? "  The lab chooses the addresses, and can inject faults into Akka's transport."
                : "  The lab chooses the addresses and the seeds, and can inject faults into Akka's transport.";
            if (app.OwnJoin && build.IsMember)
                yield return "  It joins in its own way. If it lists seeds, they stand for the first members, in order.";
            var data = new AppFolders(Path.Combine(home.Folder, node.Name)).Data;
            yield return $"  Each node works in its own copy of the project's folder, such as {data}.";
            if (SnapshotAkka.NoticeOf(build.Folder) is { } akka)
                yield return $"  {akka}";
            var framework = FrameworkOf(build);
            if (!string.Equals(framework, $"net{Environment.Version.Major}.0", StringComparison.Ordinal))
                yield return $"  It was built for {framework}, and runs on .NET {Environment.Version.Major}.";
            var jit = JitSettings.Where(variables.ContainsKey).Select(name => $"{name}={variables[name]}").ToList();
            if (jit.Count > 0)
                yield return $"  The nodes share this machine's cores, so the JIT optimizes later: {string.Join(' ', jit)}";
        }
    }

    private static string FrameworkOf(AppBuild build) =>
        $"{JsonNode.Parse(File.ReadAllText(Path.ChangeExtension(build.Assembly, "runtimeconfig.json")))!["runtimeOptions"]!["tfm"]}";
}
