using System.Text.Json.Nodes;

namespace ActorDist.Client;

/// <summary>
/// A Dynamo-style store that needs only a key's own replicas, not a majority of the cluster. Concurrent writes are kept as siblings
/// until a client that has read them writes a replacement.
/// </summary>
public sealed class QuorumStore
{
    private const string ContextHeader = "Quorum-Context";

    private readonly NodeRequests _nodes;
    private readonly QuorumSettings _settings;

    internal QuorumStore(NodeRequests nodes, QuorumSettings settings)
    {
        _nodes = nodes;
        _settings = settings;
    }

    /// <summary>The same store with other settings, which replace those of an earlier call. It shares the client's connections.</summary>
    public QuorumStore With(QuorumSettings settings)
    {
        ArgumentNullException.ThrowIfNull(settings);
        return new QuorumStore(_nodes, settings);
    }

    /// <summary>Reads all siblings of a key, and the context needed to replace them.</summary>
    /// <exception cref="NotDoneException">Too few replicas answer.</exception>
    public async Task<QuorumObject> GetAsync(string bucket, string key, CancellationToken cancellation = default)
    {
        if (bucket is "" || key is "")
            return new QuorumObject([], Context: null);

        var reply = await _nodes.SendAsync(Get(bucket, key, _settings), cancellation);
        return ObjectOf(reply.Expect(300, 404));
    }

    /// <summary>Writes a value.</summary>
    /// <param name="bucket">The bucket.</param>
    /// <param name="key">The key in it.</param>
    /// <param name="value">The value.</param>
    /// <param name="seen">The read whose values to replace. If null, the value is added as a sibling.</param>
    /// <param name="cancellation">Ends the wait.</param>
    /// <exception cref="NotDoneException">Too few replicas acknowledged the write, or the object is at a size limit.</exception>
    public async Task PutAsync(
        string bucket, string key, ReadOnlyMemory<byte> value, QuorumObject? seen = null, CancellationToken cancellation = default) =>
        (await _nodes.SendAsync(Put(bucket, key, value, _settings, seen?.Context), cancellation)).Expect();

    /// <summary>Deletes the values that were read. Later writes are kept.</summary>
    /// <inheritdoc cref="PutAsync"/>
    public async Task DeleteAsync(string bucket, string key, QuorumObject seen, CancellationToken cancellation = default) =>
        (await _nodes.SendAsync(Delete(bucket, key, _settings, seen.Context), cancellation)).Expect();

    internal static Call Get(string bucket, string key, QuorumSettings settings) =>
        Call.Get(Route(bucket, key) + settings.ReadQuery).WithHeader("Accept", "application/json");

    internal static Call Put(string bucket, string key, ReadOnlyMemory<byte> value, QuorumSettings settings, string? context) =>
        Write(Call.Put(Route(bucket, key) + settings.WriteQuery, value), context);

    internal static Call Delete(string bucket, string key, QuorumSettings settings, string? context) =>
        Write(Call.Delete(Route(bucket, key) + settings.WriteQuery), context);

    internal static QuorumObject ObjectOf(Reply reply)
    {
        var siblings = reply.Json["siblings"] as JsonArray ?? [];
        var values = siblings.Select(sibling => RegisterValue.BytesOf(sibling!));
        return new QuorumObject([.. values], reply.Headers.GetValueOrDefault(ContextHeader));
    }

    private static string Route(string bucket, string key) => $"v1/quorum/{Routes.Segment("bucket", bucket)}/{Routes.Segment("key", key)}";

    /// <summary>A write with an unknown outcome is not repeated, because it could become a second sibling.</summary>
    private static Call Write(Call write, string? context) =>
        write.WithHeader(ContextHeader, context) with { Repetition = Repetition.Never };
}

/// <summary>The result of a quorum read.</summary>
/// <param name="Values">The siblings. Empty if the key is absent.</param>
/// <param name="Context">The causal context, or null if the key was never written.</param>
public sealed record QuorumObject(IReadOnlyList<ReadOnlyMemory<byte>> Values, string? Context);
