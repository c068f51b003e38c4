using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>Queues of work: each item is delivered until somebody has done it, also where a worker dies with it.</summary>
public sealed class WorkQueues
{
    private static readonly TimeSpan UsualLease = TimeSpan.FromSeconds(15);
    private readonly NodeRequests _nodes;

    internal WorkQueues(NodeRequests nodes) => _nodes = nodes;

    /// <summary>Puts an item at the end.</summary>
    /// <param name="queue">Which queue.</param>
    /// <param name="item">The item.</param>
    /// <param name="deliveries">After so many that nobody finished it is a dead letter, which <c>pbm recipe work-queue</c> shows.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="NotDoneException">No node did it, or whether one did is not known.</exception>
    public async Task PutAsync(string queue, string item, int deliveries = 5, CancellationToken cancellation = default) =>
        (await LiveSession.SendAsync(_nodes, $"{Recipe(queue)}/put", new JsonObject { ["value"] = item, ["limit"] = deliveries }, cancellation)).Expect();

    /// <summary>Waits for the next item.</summary>
    /// <param name="queue">Which queue.</param>
    /// <param name="lease">How long after this program's death the item goes to another; 15 s where it is not given.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="NotDoneException">No node answers.</exception>
    public async Task<WorkItem> TakeAsync(string queue, TimeSpan? lease = null, CancellationToken cancellation = default)
    {
        var session = await LiveSession.OpenAsync(_nodes, lease ?? UsualLease, cancellation);
        try
        {
            while (true)
            {
                var taken = (await session.DoAsync(Recipe(queue), "take", new JsonObject { ["waitMs"] = _nodes.LongPollMilliseconds }, cancellation)).Expect(404);
                session.ThrowIfLost();
                if (taken.Status == 200)
                    return new WorkItem(session, Recipe(queue), taken.Text("value") ?? "", (long)taken.Json["token"]!);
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

/// <summary>An item that this program has taken. Disposed of without <see cref="DoneAsync"/> it is delivered again.</summary>
public sealed class WorkItem : IAsyncDisposable
{
    private readonly LiveSession _session;
    private readonly string _recipe;

    internal WorkItem(LiveSession session, string recipe, string text, long token) => (_session, _recipe, Text, Token) = (session, recipe, text, token);

    /// <summary>The item.</summary>
    public string Text { get; }

    /// <summary>Rises with every delivery: whatever the work changes should refuse a lower one than it has seen.</summary>
    public long Token { get; }

    /// <summary>Cancelled when the item may have gone to another.</summary>
    public CancellationToken Lost => _session.Lost;

    /// <summary>It is done, and nobody gets it any more.</summary>
    /// <returns>False where it had gone to another.</returns>
    /// <exception cref="NotDoneException">No node did it, or whether one did is not known.</exception>
    public async Task<bool> DoneAsync(CancellationToken cancellation = default) =>
        (await _session.DoAsync(_recipe, "ack", new JsonObject { ["token"] = Token }, cancellation)).Expect(412).Status != 412;

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _session.DisposeAsync();
}
