using ActorDist.Harness.Applications;
using ActorDist.Harness.Clients;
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
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(10);

    private readonly ClusterHome _home;
    private readonly IReadOnlyList<AppBuild> _oldest;
    private readonly HashSet<string> _known;
    private TimeSpan _watch = FirstWatch;

    private NewProblemGuard(ClusterHome home, IReadOnlyList<AppBuild> oldest, IEnumerable<Problem> known)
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
            .DistinctBy(build => build.Origin)
            .ToList();
        return new NewProblemGuard(home, oldest, await ReadAsync(home.Running.Where(node => Runs(node, oldest)), cancellation));
    }

    /// <exception cref="ClusterException">A node reports a new kind of problem.</exception>
    public async Task RequireNoneAsync(IProgress<string> progress, CancellationToken cancellation)
    {
        progress.Report("watching for problems");
        List<Problem> found = [];
        await Polling.UntilAsync(FindAsync, _watch, Interval, cancellation);
        _watch = TimeSpan.Zero;
        if (found.Count == 0)
            return;

        var lines = found.Select(problem => TerminalText.Escape($"{problem.Node}: {problem.Message} {problem.Remedy}"));
        throw new ClusterException(string.Join($"{Environment.NewLine}  ", lines.Prepend("The new build raised problems:")));

        async Task<bool> FindAsync(CancellationToken token)
        {
            // A node with a build in between is about to be replaced.
            var nodes = _home.Running.Where(node => Runs(node, _home.Spec.App!.Builds) || Runs(node, _oldest));
            found = [.. (await ReadAsync(nodes, token)).Where(problem => !_known.Contains(problem.Check))];
            return found.Count > 0;
        }
    }

    private static bool Runs(NodeProcess node, IReadOnlyList<AppBuild> builds) => builds.Any(build => build.IsSameAs(node.Build));

    private static async Task<IEnumerable<Problem>> ReadAsync(IEnumerable<NodeProcess> nodes, CancellationToken cancellation)
    {
        var reports = await Task.WhenAll(nodes.Select(ReadOneAsync));
        return reports.SelectMany(problems => problems);

        async Task<IReadOnlyList<Problem>> ReadOneAsync(NodeProcess node)
        {
            var at = new Uri(node.Spec.Http, "v1/doctor");
            var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, ReadTimeout, cancellation);
            return reply.IsDone
                ? reply.Read<Diagnosis>(at).Checks
                : [new Problem(node.Name, "no-answer", $"The doctor got no report: {reply.Error}", "See the node's log.")];
        }
    }

    private sealed record Diagnosis(IReadOnlyList<Problem> Checks);

    private sealed record Problem(string Node, string Check, string Message, string Remedy);
}
