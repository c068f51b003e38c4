using System.Text.Json;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Finds the nodes whose code has changed since they were built or started.</summary>
internal static class OldCode
{
    /// <summary>The builds of <c>build-lab.sh</c> that include the node.</summary>
    private static readonly string[] NodeBuilds = ["Benchmarks", "Cluster", "Demo", "Experiments", "Programs", "Solution"];

    private static readonly string[] NodeSources =
    [
        "hocon", "src/ActorDist.Autoscale", "src/ActorDist.Cluster", "src/ActorDist.Core", "src/ActorDist.Dashboard",
        "src/ActorDist.Faults", "src/ActorDist.Management", "src/ActorDist.Node",
    ];

    /// <summary>The names of those that run or are paused.</summary>
    public static IReadOnlyList<string> NodesOf(ClusterHome home)
    {
        var alive = home.Alive;
        if (alive.Count == 0)
            return [];
        if (home.Spec.App is not { } app)
        {
            var changedAt = NodeChangedAt(NodeProcess.Executable, Installation.Current.Checkout);
            return [.. alive.Where(node => node.LaunchedAtUtc < changedAt).Select(node => node.Name)];
        }

        var edited = app.Builds.DistinctBy(build => build.Origin).Where(HasEdits).ToList();
        return [.. alive.Where(IsOld).Select(node => node.Name)];

        bool IsOld(NodeProcess node) =>
            node.Build is { } build && (!build.IsSameAs(app.BuildOf(node.Spec.Number)) || edited.Exists(build.IsSameAs));
    }

    /// <summary>Whether the project has changed since this build.</summary>
    public static bool HasEdits(AppBuild build)
    {
        try
        {
            var current = NodeGroups.WithCurrentSettings(build);
            return !string.Equals(JsonSerializer.Serialize(current), JsonSerializer.Serialize(build), StringComparison.Ordinal)
                || BuildSnapshots.InputsOf(build)?.HaveChanged() is not false;
        }
        catch (Exception e) when (e is ClusterException or IOException)
        {
            // A file is being edited. A build reports the mistake.
            return true;
        }
    }

    /// <summary>The notice for <c>status</c> and <c>up</c>, or null if there are no such nodes.</summary>
    public static string? Describe(IReadOnlyList<string> nodes) => nodes.Count == 0
        ? null
        : Installation.Current.Hint($"Old code runs on {Names.Of(nodes)}. To load your changes, run: cluster.sh restart");

    /// <summary>When the ActorDist node's program last changed. An edit that is not built yet is later than every start.</summary>
    internal static DateTime NodeChangedAt(string executable, string? checkout)
    {
        var program = new FileInfo(executable);
        if (!program.Exists)
            return DateTime.MinValue;

        var settings = program.Directory!.EnumerateFiles("*.conf", SearchOption.AllDirectories);
        var builtAt = program.Directory.EnumerateFiles("*.dll").Concat(settings).Append(program).Max(file => file.LastWriteTimeUtc);
        if (checkout is null)
            return builtAt;

        // A stamp has the start of one of the scripts' builds. That build may have found nothing to do for a file that was saved.
        var checkedAt = NodeBuilds.Max(name => File.GetLastWriteTimeUtc(Path.Combine(checkout, "artifacts", $"build-{name}.stamp")));
        var sources = NodeSources.Select(folder => new DirectoryInfo(Path.Combine(checkout, folder))).Where(folder => folder.Exists)
            .SelectMany(folder => folder.EnumerateFiles("*", SearchOption.AllDirectories))
            .Where(file => file.Extension is not ".md" && !BuildInputs.IsIgnored(file.Name));
        var isUnbuilt = sources.Any(file => file.LastWriteTimeUtc > builtAt && file.LastWriteTimeUtc > checkedAt);
        return isUnbuilt ? DateTime.MaxValue : builtAt;
    }
}
