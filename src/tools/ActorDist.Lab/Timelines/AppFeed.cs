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
    private readonly Dictionary<ProcessIdentity, long> _positions = [];
    private readonly AppShards _shards = new();
    private volatile AppReading _latest = new([], new Dictionary<string, ShardHome>(StringComparer.Ordinal));

    /// <summary>The nodes that ran a shard coordinator at the last poll.</summary>
    public IReadOnlyList<string> Coordinators { get; private set; } = [];

    /// <summary>The result of the last poll. Any thread may read it.</summary>
    public AppReading Latest => _latest;

    /// <summary>Returns the events since the last call. Only members that <paramref name="majority"/> reaches own shards.</summary>
    public async Task<IReadOnlyList<EventLine>> PollAsync(MembersView? majority, CancellationToken cancellation)
    {
        var home = new ClusterHome(folder);
        var reading = Task.WhenAll(home.Alive.Select(node => ReadReportAsync(node, cancellation)));
        var answers = await Task.WhenAll(home.Running.Select(node => ReadEventsAsync(node, cancellation)));
        var lines = new List<EventLine>();
        foreach (var answer in answers.OfType<Answer>())
        {
            _positions[answer.Process] = answer.Read.Last;
            lines.AddRange(answer.Read.Events);
        }

        var heard = (await reading).OfType<HeardReport>().ToList();
        var now = DateTimeOffset.UtcNow;
        var members = heard.FindAll(each => each.IsFreshAt(now) && IsReached(each.Report.Node));
        Coordinators = [.. members.Where(each => each.Report.RunsCoordinator).Select(each => each.Report.Node)];
        var coordinator = Coordinators.Count > 0 ? Coordinators[0] : majority?.OldestName;
        lines.AddRange(_shards.Update(members, now, coordinator));
        _latest = new AppReading(heard, _shards.Homes);
        return lines;

        bool IsReached(string node) => majority?.Member(node) is { IsDown: false } && !majority.Suspects(node);
    }

    /// <summary>A process that does not answer in time keeps its last report.</summary>
    private async Task<HeardReport?> ReadReportAsync(NodeProcess node, CancellationToken cancellation)
    {
        if (node.Identity is not { } process)
            return null;

        var report = node.State == NodeState.Running ? await AppReport.ReadAsync(node.Spec.Http, cancellation) : null;
        if (report is null)
            return Latest.Reports.FirstOrDefault(earlier => earlier.Process == process);
        return new HeardReport(process, report, DateTimeOffset.UtcNow - report.Age);
    }

    private async Task<Answer?> ReadEventsAsync(NodeProcess node, CancellationToken cancellation)
    {
        if (node.Identity is not { } process)
            return null;

        var read = await LocalEvents.ReadAsync(node, Timeline.EventKinds, _positions.GetValueOrDefault(process), cancellation);
        return read is null ? null : new Answer(process, read);
    }

    private sealed record Answer(ProcessIdentity Process, LocalEvents Read);
}
