using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Management.Commands;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Stops the restart of an application if the doctor finds a kind of problem that the cluster did not have before.</summary>
internal sealed class NewProblemGuard
{
    /// <summary>Three of the doctor's checks. A fault between the two builds usually shows as soon as they meet.</summary>
    private static readonly TimeSpan FirstWatch = TimeSpan.FromSeconds(6);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    private readonly ClusterHome _home;
    private readonly IReadOnlyList<AppBuild> _oldest;
    private readonly HashSet<string> _known;
    private TimeSpan _watch = FirstWatch;

    private NewProblemGuard(ClusterHome home, IReadOnlyList<AppBuild> oldest, IEnumerable<AppProblem> known)
    {
        _home = home;
        _oldest = oldest;
        _known = known.Select(problem => problem.Check).ToHashSet(StringComparer.Ordinal);
    }

    /// <summary>Null unless a node of an application is about to get another build.</summary>
    public static async Task<NewProblemGuard?> StartAsync(ClusterHome home, CancellationToken cancellation)
    {
        if (home.Spec.App is not { } app || home.Nodes.All(node => app.BuildOf(node.Spec.Number).IsSameAs(node.Build)))
            return null;

        // The problems of a build that an earlier restart stopped at must not become normal. So only the oldest build tells what is.
        var oldest = home.Running.Select(node => node.Build).OfType<AppBuild>()
            .OrderBy(build => Directory.GetCreationTimeUtc(build.Folder))
            .DistinctBy(build => build.Project, StringComparer.Ordinal)
            .ToList();
        var known = await AppDoctor.ReadAsync(home.Running.Where(node => Runs(node, oldest)), cancellation);
        return new NewProblemGuard(home, oldest, known);
    }

    /// <exception cref="ClusterException">A node reports a new kind of problem.</exception>
    public async Task RequireNoneAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        progress.Report("watching for problems");
        List<AppProblem> found = [];
        await Polling.UntilAsync(FindAsync, _watch, Interval, cancellation);
        _watch = TimeSpan.Zero;
        if (found.Count == 0)
            return;

        var lines = found.Select(problem => TerminalText.Escape($"{problem}"));
        throw new ClusterException(string.Join($"{Environment.NewLine}  ", lines.Prepend("The new build raised problems:")));

        async Task<bool> FindAsync(CancellationToken token)
        {
            // A node with a build in between is about to be replaced.
            var nodes = _home.Running.Where(node => Runs(node, _home.Spec.App!.Builds) || Runs(node, _oldest));
            found = [.. (await AppDoctor.ReadAsync(nodes, token)).Where(problem => !_known.Contains(problem.Check))];
            return found.Count > 0;
        }
    }

    private static bool Runs(NodeProcess node, IReadOnlyList<AppBuild> builds) => builds.Any(build => build.IsSameAs(node.Build));
}
