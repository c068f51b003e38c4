using System.Buffers;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Events.Gathering;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Description;
using EventId = ActorDist.Cluster.Events.EventId;

namespace ActorDist.Node.Capabilities.Events;

/// <summary>
/// Streams the events of all nodes as server-sent events (HTML standard, section 9.2). Each event ID is a position that any node accepts as
/// Last-Event-ID. A client that resumes on another node gets every event that is still retained, without duplicates.
/// </summary>
internal static class EventRoutes
{
    private static readonly TimeSpan Oldest = TimeSpan.FromHours(1);

    /// <summary>Maps /events.</summary>
    public static void MapEventRoutes(this IEndpointRouteBuilder routes)
    {
        var stopping = routes.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
        routes.MapGet("/events", RefusedRequestException.Answered<GatheredEvents>(
            routes.ServiceProvider, (http, events) => ServeAsync(http, events, stopping))).WithMetadata(new RouteDescription(
                "cluster", "Streams the events of the whole cluster.",
                RouteInput.Query("kinds", "Comma-separated event kinds or families to include."),
                RouteInput.Query("after", "Resumes after this position, the ID of an earlier message."),
                RouteInput.Whole("since", "Includes only events at most this many seconds old. Applies if after is absent."),
                RouteInput.Header(ServerSentEvents.ResumeHeader, "Same as after. Browsers send it when they reconnect."))
            {
                Answer = typeof(EventRow),
                IsStream = true,
                OtherAnswers = [(200, typeof(NodeJson.LostBody))],
            });
    }

    private static async Task ServeAsync(HttpContext http, GatheredEvents events, CancellationToken stopping)
    {
        var kinds = EventKinds.Parse(http.Request.Query["kinds"].ToString());
        var after = ServerSentEvents.Seen(http.Request);
        var position = RefusedRequestException.Naming($"after or {ServerSentEvents.ResumeHeader}", () => EventPosition.Parse(after));
        var since = after.Length > 0 ? DateTimeOffset.MinValue : Since(http.Request.Query["since"].ToString());
        using var reader = events.TryOpen(position);
        if (reader is null)
        {
            throw new RefusedRequestException(
                StatusCodes.Status503ServiceUnavailable,
                $"This node has reached its limit of {events.Readers} event readers (actordist.events.max-readers). Use another node.");
        }

        // Track the position that the client has reached. Events are not buffered per client, so a slow one can miss some.
        var told = EventPosition.Parse(after);
        await ServerSentEvents.ServeAsync(http, ReadAllAsync(reader, default), (output, read) => Write(output, told, read, kinds, since), stopping);
    }

    /// <summary>Yields null first, so that the client gets a response immediately.</summary>
    private static async IAsyncEnumerable<EventsRead?> ReadAllAsync(EventReader reader, [EnumeratorCancellation] CancellationToken ending)
    {
        yield return null;
        while (true)
            yield return await reader.ReadAsync(Timeout.InfiniteTimeSpan, ending);
    }

    private static void Write(
        IBufferWriter<byte> output, EventPosition told, EventsRead? read, IReadOnlySet<EventKind> kinds, DateTimeOffset since)
    {
        if (read is null)
        {
            Write(output, "retry: 500\n\n");
            return;
        }

        NodeJson.GapBody[] gaps = [.. read.GapsSince(since).Select(gap => new NodeJson.GapBody(Text(gap.After), Text(gap.Before), gap.Lost))];
        if (gaps.Length > 0)
        {
            Write(output, "event: lost\n");
            ServerSentEvents.WriteMessage(output, NodeJson.Line(new NodeJson.LostBody(gaps.Sum(gap => gap.Lost), gaps)));
        }

        foreach (var e in read.Events)
        {
            told.MoveTo(e.Id);
            if (e.Time >= since && kinds.Contains(e.Kind))
            {
                // Every event carries the position, because the connection can drop at any point.
                Write(output, $"id: {told}\n");
                ServerSentEvents.WriteMessage(output, NodeJson.Line(EventRow.Of(e)));
            }
        }

        // A message without data advances the client's last event ID past the filtered events.
        Write(output, $"id: {told}\n\n");

        static string? Text(EventId id) => id.IsNone ? null : id.ToString();
    }

    private static void Write(IBufferWriter<byte> output, string text) => Encoding.UTF8.GetBytes(text, output);

    private static DateTimeOffset Since(string text)
    {
        if (text.Length == 0)
        {
            return DateTimeOffset.MinValue;
        }

        return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds) && seconds <= Oldest.TotalSeconds
            ? DateTimeOffset.UtcNow - TimeSpan.FromSeconds(seconds)
            : throw RefusedRequestException.BadRequest($"since must be a whole number of seconds from 0 to {Oldest.TotalSeconds:0}; it is '{text}'.");
    }
}
