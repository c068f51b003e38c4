using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Work queues. An item is redelivered if its worker dies before acknowledging it.</summary>
public sealed class WorkQueues
{
    private static readonly TimeSpan UsualLease = TimeSpan.FromSeconds(15);
    private readonly NodeRequests _nodes;

    internal WorkQueues(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Puts an item at the end.</summary>
    /// <param name="queue">The queue's name.</param>
    /// <param name="item">The item.</param>
    /// <param name="deliveries">The number of failed deliveries after which the item becomes a dead letter.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task PutAsync(string queue, string item, int deliveries = 5, CancellationToken cancellation = default)
    {
        var body = new JsonObject { ["value"] = item, ["limit"] = deliveries };
        var reply = await _nodes.SendAsync(Call.Post($"v1/recipes/{Recipe(queue)}/put", body), cancellation);
        reply.Expect();
    }

    /// <summary>Waits for the next item.</summary>
    /// <param name="queue">The queue's name.</param>
    /// <param name="lease">How long it stays held if this process dies. The default is 15 s.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public async Task<WorkItem> TakeAsync(string queue, TimeSpan? lease = null, CancellationToken cancellation = default)
    {
        var recipe = Recipe(queue);
        var session = await LiveSession.OpenAsync(_nodes, lease ?? UsualLease, cancellation);
        try
        {
            while (true)
            {
                var command = new JsonObject { ["waitMs"] = _nodes.LongPollMilliseconds };
                var taken = await session.DoAsync(recipe, "take", command, cancellation);
                taken.Expect(404);
                session.ThrowIfLost();
                if (taken.Status == 200)
                    return new WorkItem(session, recipe, taken.Text("value") ?? "", (long)taken.Json["token"]!);
            }
        }
        catch
        {
            await session.DisposeAsync();
            throw;
        }
    }

    private static string Recipe(string queue) => LiveSession.RouteOf("work-queue", queue);
}

/// <summary>An item that this program has taken. It is redelivered if disposed of before <see cref="DoneAsync"/>.</summary>
public sealed class WorkItem : IAsyncDisposable
{
    private readonly LiveSession _session;
    private readonly string _recipe;

    internal WorkItem(LiveSession session, string recipe, string text, long token)
    {
        _session = session;
        _recipe = recipe;
        Text = text;
        Token = token;
    }

    /// <summary>The item.</summary>
    public string Text { get; }

    /// <summary>The fencing token, which increases with every delivery.</summary>
    public long Token { get; }

    /// <summary>Cancelled when the item may have been redelivered.</summary>
    public CancellationToken Lost => _session.Lost;

    /// <summary>Acknowledges the item, which removes it from the queue.</summary>
    /// <returns>False if this delivery has expired.</returns>
    /// <exception cref="NotDoneException">The write failed, or its outcome is unknown.</exception>
    public async Task<bool> DoneAsync(CancellationToken cancellation = default) =>
        (await _session.DoAsync(_recipe, "ack", new JsonObject { ["token"] = Token }, cancellation)).Expect(412).Status != 412;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _session.DisposeAsync();
}
