using ActorDist.Harness.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Finds the nodes whose code has changed since they were built or started.</summary>
internal static class OldCode
{
    /// <summary>The builds of <c>build-lab.sh</c> that include the node.</summary>
    private static readonly string[] NodeBuilds = ["Benchmarks", "Cluster", "Demo", "Experiments", "Programs", "Solution"];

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

        var current = app.Builds.Select(build => build.Project).Distinct(StringComparer.Ordinal).Select(SourceFiles.FingerprintOf).ToList();
        var old = alive.Where(node => node.Build is { } build && !current.Contains(build.Fingerprint, StringComparer.Ordinal));
        return [.. old.Select(node => node.Name)];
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

        var builtAt = program.Directory!.EnumerateFiles("*.dll").Append(program).Max(file => file.LastWriteTimeUtc);
        if (checkout is null)
            return builtAt;

        // A stamp has the start of one of the scripts' builds. That build may have found nothing to do for a file that was saved.
        var checkedAt = NodeBuilds.Max(name => File.GetLastWriteTimeUtc(Path.Combine(checkout, "artifacts", $"build-{name}.stamp")));
        var sources = SourceFiles.Of(Path.Combine(checkout, "src", "ActorDist.Node", "ActorDist.Node.csproj"));
        var isUnbuilt = sources.Any(file => file.LastWriteTimeUtc > builtAt && file.LastWriteTimeUtc > checkedAt);
        return isUnbuilt ? DateTime.MaxValue : builtAt;
    }
}
