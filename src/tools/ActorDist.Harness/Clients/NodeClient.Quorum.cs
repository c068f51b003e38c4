using System.Text;
using ActorDist.Client;

namespace ActorDist.Harness.Clients;

// A key is BUCKET/NAME. A session is the token from the last reply for that key, or NewSession.
internal sealed partial class NodeClient
{
    public const string NewSession = "new";

    private const string SessionHeader = "Quorum-Session";

    /// <summary>Replaces the values that the context covers. Without a context, it adds a sibling.</summary>
    public Task<QuorumWrite> QuorumPutAsync(
        string key, string value, QuorumSettings settings, string? context, CancellationToken cancellation, string? session = null)
    {
        var call = QuorumStore.Put(BucketOf(key), NameOf(key), Encoding.UTF8.GetBytes(value), settings, context);
        return QuorumWriteAsync(call.WithHeader(SessionHeader, session), cancellation);
    }

    /// <summary>Deletes the values that the context covers.</summary>
    public Task<QuorumWrite> QuorumDeleteAsync(string key, QuorumSettings settings, string context, CancellationToken cancellation) =>
        QuorumWriteAsync(QuorumStore.Delete(BucketOf(key), NameOf(key), settings, context), cancellation);

    public async Task<QuorumRead> QuorumGetAsync(
        string key, QuorumSettings settings, CancellationToken cancellation, string? session = null)
    {
        var call = QuorumStore.Get(BucketOf(key), NameOf(key), settings);
        var reply = await SendAsync(call.WithHeader(SessionHeader, session), StoreTimeout, cancellation);
        if (reply.Status is not (200 or 300 or 404))
            return new QuorumRead(IsAnswered: false, [], Context: null, Clock: null, reply.Error);

        var found = QuorumStore.ObjectOf(reply);
        string[] values = [.. found.Values.Select(value => Encoding.UTF8.GetString(value.Span))];
        return new QuorumRead(IsAnswered: true, values, found.Context, reply.Text("clock"), Error: null)
        {
            WrittenAt = (string?)reply.Json["siblings"]?.AsArray().FirstOrDefault()?["writtenAt"],
            Session = reply.Headers.GetValueOrDefault(SessionHeader),
        };
    }

    /// <summary>This node's view of an object's placement, with the state of each replica that answers.</summary>
    public Task<QuorumPlacement> PlacementAsync(string key, CancellationToken cancellation) => GetAsync<QuorumPlacement>(
        $"v1/quorum-replicas/{Uri.EscapeDataString(BucketOf(key))}/{Uri.EscapeDataString(NameOf(key))}", StoreTimeout, cancellation);

    private static string BucketOf(string key) => key.Split('/', 2)[0];

    private static string NameOf(string key) => key.Split('/', 2)[1];

    private async Task<QuorumWrite> QuorumWriteAsync(Call call, CancellationToken cancellation)
    {
        var reply = await SendAsync(call, StoreTimeout, cancellation);
        return new QuorumWrite(reply.Known(), reply.Headers.GetValueOrDefault("Quorum-Dot"), reply.IsDone ? null : reply.Error)
        {
            Session = reply.Headers.GetValueOrDefault(SessionHeader),
        };
    }
}
