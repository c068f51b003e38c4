using System.Net.ServerSentEvents;
using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>
/// The times of each stage of a node's removal, in seconds after the kill. With several victims, the latest counts. They are read from
/// events afterwards, because polling would compete with the failover for CPU.
/// </summary>
internal sealed class RecordedRemoval(IReadOnlyList<NodeProcess> survivors, IReadOnlyList<NodeProcess> victims, DateTimeOffset killedAt)
{
    private const string Decided = "crash-decided";
    private const string Down = "member-down";
    private const string Removed = "member-removed";
    private readonly List<Recorded> _events = [];

    public double? Evidence => First(Decided);

    public double? Downed => First(Down, Removed);

    public double? RemovedFirst => First(Removed);

    public double? RemovedAll => Latest(victims.SelectMany(victim => survivors.Select(survivor =>
        Seconds(victim, [Removed]).Where(each => string.Equals(each.Node, survivor.Name, StringComparison.Ordinal)).Min(each => (double?)each.At))));

    /// <summary>Reads until every survivor has removed every victim, or the time is over.</summary>
    public async Task ReadAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        bound.CancelAfter(timeout);
        try
        {
            using var reply = await NodeHttp.OpenAsync(new Uri(survivors[0].Spec.Http, $"events?kinds={Decided},{Down},{Removed}"), seen: "", bound.Token);
            await foreach (var item in SseParser.Create(await reply.Content.ReadAsStreamAsync(bound.Token)).EnumerateAsync(bound.Token))
            {
                if (item.EventType is SseParser.EventTypeDefault)
                    _events.Add(JsonSerializer.Deserialize<Recorded>(item.Data, NodeHttp.Format)!);
                if (RemovedAll is not null)
                    return;
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // Stages that were not seen in time stay null.
        }
    }

    private static double? Latest(IEnumerable<double?> times) => times.Contains(null) ? null : times.Max();

    private double? First(params string[] kinds) => Latest(victims.Select(victim => Seconds(victim, kinds).Min(each => (double?)each.At)));

    private IEnumerable<(string Node, double At)> Seconds(NodeProcess victim, string[] kinds) => _events
        .Where(each => each.Time >= killedAt && kinds.Contains(each.Kind, StringComparer.Ordinal) && string.Equals(each.Subject, victim.Name, StringComparison.Ordinal))
        .Select(each => (each.Node, (each.Time - killedAt).TotalSeconds));

    private sealed record Recorded(string Node, DateTimeOffset Time, string Kind, string Subject);
}
