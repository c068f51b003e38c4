using System.Net.ServerSentEvents;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.NodeVerification.Workloads.Streams;

/// <summary>
/// Follows a server-sent event stream. After a disconnect, and at random intervals, it resumes on a random node from the last event ID.
/// </summary>
internal sealed class StreamWatcher(IReadOnlyList<NodeProcess> nodes, string path, Random random, Action<SseItem<string>> take)
{
    private static readonly TimeSpan ShortestStay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestStay = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The last received event ID, or empty.</summary>
    public string Seen { get; private set; } = "";

    /// <summary>Called before each connection is opened.</summary>
    public Action? Connecting { get; init; }

    /// <summary>Follows the stream until stopped.</summary>
    public async Task FollowAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            using var stay = CancellationTokenSource.CreateLinkedTokenSource(stop);
            stay.CancelAfter(ShortestStay + (random.NextDouble() * (LongestStay - ShortestStay)));
            try
            {
                await ReadAsync(nodes[random.Next(nodes.Count)], stay.Token);
            }
            catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException)
            {
                // The node died or is unreachable, or it is time to switch nodes.
            }

            await Task.Delay(Pause, CancellationToken.None);
        }
    }

    private async Task ReadAsync(NodeProcess node, CancellationToken stay)
    {
        Connecting?.Invoke();
        using var reply = await NodeHttp.OpenAsync(new Uri(node.Spec.Http, path), Seen, stay);
        await foreach (var item in SseParser.Create(await reply.Content.ReadAsStreamAsync(stay)).EnumerateAsync(stay))
        {
            take(item);
            if (item.EventId is { Length: > 0 } id)
                Seen = id;
        }
    }
}
