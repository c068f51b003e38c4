using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Management.Timelines;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Timelines;

/// <summary>
/// Collects the timeline's events from an application. Its nodes do not gather each other's events, so each is asked. Akka publishes no
/// event for a shard's move, so the moves come from comparing the nodes' reports. Calls must not overlap.
/// </summary>
internal sealed class AppFeed(string folder)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private readonly Dictionary<ProcessIdentity, long> _positions = [];
    private readonly Dictionary<string, string> _owners = new(StringComparer.Ordinal);

    /// <summary>The nodes that ran a shard coordinator at the last poll.</summary>
    public IReadOnlyList<string> Coordinators { get; private set; } = [];

    /// <summary>The last known node of each shard.</summary>
    public IReadOnlyDictionary<string, string> Owners => _owners;

    /// <summary>Returns the events since the last call. Only members that <paramref name="majority"/> reaches own shards.</summary>
    public async Task<IReadOnlyList<EventLine>> PollAsync(MembersView? majority, CancellationToken cancellation)
    {
        var nodes = new ClusterHome(folder).Running;
        var members = nodes.Where(node => majority?.Member(node.Name) is { IsDown: false } && !majority.Suspects(node.Name));
        var reading = Task.WhenAll(members.Select(node => AppReport.ReadAsync(node.Spec.Http, cancellation)));
        var answers = await Task.WhenAll(nodes.Select(node => ReadEventsAsync(node, cancellation)));
        var lines = new List<EventLine>();
        foreach (var answer in answers.OfType<Answer>())
        {
            _positions[answer.Process] = answer.Read.Last;
            lines.AddRange(answer.Read.Events);
        }

        var reports = (await reading).OfType<AppReport>().ToList();
        Coordinators = [.. reports.Where(report => report.RunsCoordinator).Select(report => report.Node)];
        return [.. lines, .. Moves(reports, Coordinators.Count > 0 ? Coordinators[0] : majority?.OldestName)];
    }

    private List<EventLine> Moves(List<AppReport> reports, string? coordinator)
    {
        var moves = new List<EventLine>();
        var hosts = reports.SelectMany(report => report.AllShards().Shards.Select(shard => (shard.ShardId, report.Node)))
            .GroupBy(each => each.ShardId, each => each.Node, StringComparer.Ordinal);
        foreach (var shard in hosts)
        {
            // During a hand-off, the old owner's report may still list the shard.
            var before = _owners.GetValueOrDefault(shard.Key);
            if (shard.Contains(before, StringComparer.Ordinal))
                continue;

            var owner = shard.First();
            _owners[shard.Key] = owner;

            // A shard's first start is no move.
            var subject = Timeline.Region + shard.Key;
            moves.Add(new EventLine(DateTimeOffset.UtcNow, coordinator ?? owner, "shard-seen", subject, before ?? owner, owner));
        }

        return moves;
    }

    private async Task<Answer?> ReadEventsAsync(NodeProcess node, CancellationToken cancellation)
    {
        if (node.Identity is not { } process)
            return null;

        var at = new Uri(node.Spec.Http, $"cluster/local-events?kinds={Timeline.EventKinds}&after={_positions.GetValueOrDefault(process)}");
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Timeout, cancellation);
        return reply.IsDone ? new Answer(process, reply.Read<LocalEvents>(at)) : null;
    }

    private sealed record Answer(ProcessIdentity Process, LocalEvents Read);

    private sealed record LocalEvents(long Last, IReadOnlyList<EventLine> Events);
}
