using ActorDist.Harness.Clients;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Tour.Steps;

/// <summary>The tour step on Akka.Cluster's membership gossip.</summary>
internal static class GossipSteps
{
    private const string Chart = "Milliseconds until each node knew of the join";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>A join spreads too fast to watch, so each change of a view is shown for this long afterwards.</summary>
    private static readonly TimeSpan ChangeTime = TimeSpan.FromMilliseconds(400);

    public static async Task<Finding> JoinAsync(StepCluster cluster)
    {
        var timeline = cluster.Timeline;
        var joiner = cluster.Last;
        var members = cluster.Nodes[..^1];
        timeline.Caption($"Each card shows what that node knows of {joiner}. First {joiner} is killed, so that it can join anew.");
        foreach (var node in members)
            timeline.Bar(Chart, node, 0);
        await cluster.Lab.KillAsync(joiner, cluster.Stop);
        await UntilAllAsync($"every node has removed {joiner}", view => view.StatusOf(joiner) is null);
        foreach (var node in members)
            timeline.Holds(node, $"{joiner}: no member");

        await cluster.SpeakerAsync($"Start {joiner}");
        timeline.Caption($"{joiner} starts, and asks one member to let it join.");
        var startedAt = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        await cluster.Lab.StartAsync(joiner, cluster.Stop);
        await UntilAllAsync("the gossip converges", view => view.IsConverged && view.StatusOf(joiner) is "Up");

        var changes = (await ViewsAsync()).Where(each => each.View.At >= startedAt && each.View.StatusOf(joiner) is not null)
            .OrderBy(each => each.View.At).ToList();
        var (firstNode, firstView) = changes[0];
        timeline.Caption($"Replayed slowly from the nodes' records: only {firstNode} knows, and gossips with random peers.");
        var informed = new HashSet<string>(StringComparer.Ordinal);
        var isUp = false;
        foreach (var (node, view) in changes)
        {
            if (informed.Add(node))
                timeline.Bar(Chart, node, view.At - firstView.At);
            if (!isUp && view.StatusOf(joiner) is "Up")
                timeline.Caption($"The leader {view.Leader} moves {joiner} to Up, and that news spreads in the same way.");
            isUp |= view.StatusOf(joiner) is "Up";
            timeline.Holds(node, $"{joiner}: {view.StatusOf(joiner)}", view.Progress);
            await Task.Delay(ChangeTime, cluster.Stop);
        }

        timeline.Caption("Every node has seen the same gossip. The views have converged.");
        var convergedAt = changes.Where(each => each.View.IsConverged && each.View.StatusOf(joiner) is "Up")
            .GroupBy(each => each.Node, each => each.View.At, StringComparer.Ordinal).Max(times => times.Min());
        return Finding.Of(
            informed.Count == members.Length,
            $"{firstNode} heard of {joiner} first. {convergedAt - firstView.At} ms later, "
            + $"all {members.Length} older members agreed that it is Up.");

        async Task<List<(string Node, View View)>> ViewsAsync()
        {
            List<(string Node, View View)> views = [];
            foreach (var node in members)
            {
                var route = new Uri(cluster.Lab.Node(node).Spec.Http, "cluster/gossip");
                var body = await NodeHttp.GetAsync<Body>(route, Timeout, cluster.Stop);
                var report = body.Report ?? throw new HttpRequestException($"{node} did not report its views in time.");
                views.AddRange(report.Views.Select(view => (node, view)));
            }

            return views;
        }

        Task UntilAllAsync(string what, Func<View, bool> holds) => cluster.UntilAsync(what, async () =>
            (await ViewsAsync()).GroupBy(each => each.Node, each => each.View, StringComparer.Ordinal).All(views => holds(views.Last())));
    }

    private sealed record Body(Report? Report = null);

    private sealed record Report(IReadOnlyList<View> Views);

    private sealed record View(long At, string Leader, IReadOnlyList<Member> Members, bool IsConverged)
    {
        public string Progress => IsConverged ? "converged" : $"seen by {Members.Count(member => member.HasSeen)} of {Members.Count}";

        public string? StatusOf(string node) =>
            Members.FirstOrDefault(member => string.Equals(member.Node, node, StringComparison.Ordinal))?.Status;
    }

    private sealed record Member(string Node, string Status, bool HasSeen);
}
