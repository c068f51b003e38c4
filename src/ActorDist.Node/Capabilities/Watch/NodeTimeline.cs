using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Management.Timelines;
using ActorDist.Node.Http;
using static ActorDist.Node.Http.Bodies.WatchJson;

namespace ActorDist.Node.Capabilities.Watch;

/// <summary>Runs the lab's <see cref="Timeline"/> on the events that this node has gathered, for the node's own dashboard.</summary>
internal sealed class NodeTimeline(GatheredEvents gathered)
{
    private const int KeptEvents = 3000;
    private static readonly IReadOnlySet<EventKind> Kinds = EventKinds.Parse($"{Timeline.EventKinds},{FaultCommands.EventKind}");

    private readonly Lock _gate = new();

    /// <summary>Kept between requests, because traffic soon pushes these events out of the shared buffer.</summary>
    private NodeEvent[] _events = [];

    public async Task<TimelineBody> ReadAsync(CancellationToken cancellation)
    {
        var timeline = new Timeline();
        foreach (var e in Remember(await GatherAsync(cancellation)))
            timeline.Add(new EventLine(e.Time, e.Id.Node, e.Kind.Name(), e.Subject, e.From, e.To, e.Detail, e.Id.ToString(), e.Fields));
        timeline.Advance(DateTimeOffset.MaxValue);
        return new TimelineBody([.. timeline.Steps.Select(BodyOf)]);
    }

    private static TimelineStepBody BodyOf(TimelineStep step) => new(
        step.At.ToUnixTimeMilliseconds(),
        step.Kind,
        step.Node,
        step.Text,
        [.. step.Moves.Select(move => new MovedShardBody(move.Shard, move.From, move.To))],
        step.By,
        step.Mechanism);

    private async Task<List<NodeEvent>> GatherAsync(CancellationToken cancellation)
    {
        using var reader = gathered.TryOpen(new EventPosition()) ?? throw new RefusedRequestException(
            StatusCodes.Status503ServiceUnavailable, "This node has too many event readers (actordist.events.max-readers). Use another.");

        // The node collects its peers' events only while it has a reader.
        await Task.Delay(2 * EventGatherer.Interval, cancellation);
        var events = new List<NodeEvent>();
        while (await reader.ReadAsync(TimeSpan.Zero, cancellation) is { Events.Count: > 0 } read)
            events.AddRange(read.Events.Where(e => Kinds.Contains(e.Kind)));
        return events;
    }

    private NodeEvent[] Remember(List<NodeEvent> events)
    {
        lock (_gate)
        {
            _events = [.. _events.UnionBy(events, e => e.Id).OrderBy(e => e.Time).TakeLast(KeptEvents)];
            return _events;
        }
    }
}
