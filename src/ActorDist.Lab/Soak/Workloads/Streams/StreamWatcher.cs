using System.Net.ServerSentEvents;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Soak.Workloads.Streams;

/// <summary>
/// Follows a route of server-sent events as a browser does: when a connection ends or says nothing, it goes on through another node, with the ID of the
/// last event that it has. It moves on by itself now and then too.
/// </summary>
/// <param name="nodes">The nodes.</param>
/// <param name="path">The route.</param>
/// <param name="random">Which node comes next, and for how long.</param>
/// <param name="take">Takes what is told.</param>
internal sealed class StreamWatcher(IReadOnlyList<NodeProcess> nodes, string path, Random random, Action<SseItem<string>> take)
{
    private static readonly TimeSpan ShortestStay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestStay = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>The ID of the last event that it has; empty for none.</summary>
    public string Seen { get; private set; } = "";

    /// <summary>Called before each connection is opened.</summary>
    public Action? Connecting { get; init; }

    /// <summary>Follows it until told to stop.</summary>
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
                // Its node has died, is cut off or was left.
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
