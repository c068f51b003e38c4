using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>The cluster's event stream.</summary>
public sealed class Events
{
    private readonly NodeRequests _nodes;

    internal Events(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Streams the events of all nodes until cancelled. It resumes on another node without duplicates.</summary>
    /// <param name="after">The <see cref="ClusterEvent.Position"/> to resume after, or null for all retained events.</param>
    /// <param name="cancellation">Stops the stream.</param>
    /// <exception cref="RefusedException">The position is invalid.</exception>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public async IAsyncEnumerable<ClusterEvent> WatchAsync(string? after = null, [EnumeratorCancellation] CancellationToken cancellation = default)
    {
        var position = after ?? "";
        await foreach (var item in _nodes.StreamAsync("events", after, cancellation))
        {
            position = item.EventId ?? position;
            var row = JsonNode.Parse(item.Data)!.AsObject();
            yield return new ClusterEvent(position, row["kind"]?.ToString() ?? item.EventType, row);
        }
    }
}

/// <summary>An event in the cluster.</summary>
/// <param name="Position">The position to resume after.</param>
/// <param name="Kind">A kind listed by <c>pbm events kinds</c>, or <c>lost</c> if events were dropped.</param>
/// <param name="Row">The event's fields.</param>
public sealed record ClusterEvent(string Position, string Kind, JsonObject Row);
