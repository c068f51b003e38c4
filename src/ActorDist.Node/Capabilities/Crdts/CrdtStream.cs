using System.Buffers;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Watching;

namespace ActorDist.Node.Http;

/// <summary>
/// Streams a CRDT's value as server-sent events. Each message has the whole value, so a client can resume on any node. On resume, the node
/// first catches up with a majority, and warns the client if that fails.
/// </summary>
internal static class CrdtStream
{
    private const int IdBytes = 8;

    /// <summary>The ID of the deletion. It has the form of a hash, so that older nodes accept it.</summary>
    private const string DeletedId = "0000000000000000";

    /// <summary>Returns the ID of the client's last message, or an empty string.</summary>
    /// <exception cref="RefusedRequestException">The ID is malformed.</exception>
    public static string Seen(HttpRequest request)
    {
        var seen = ServerSentEvents.Seen(request);
        return seen.Length is 0 or 2 * IdBytes && seen.All(char.IsAsciiHexDigitLower)
            ? seen
            : throw RefusedRequestException.BadRequest(
                $"after or {ServerSentEvents.ResumeHeader} must be the id of a message, {2 * IdBytes} hexadecimal digits; it is '{seen}'.");
    }

    /// <summary>Whether the client has already received the deletion, so that no message can follow.</summary>
    public static async Task<bool> HasEndedAsync(ICrdts crdts, CrdtName name, string seen, CancellationToken cancellation) =>
        seen is DeletedId && (await WatchStart.CatchUpAsync(crdts, name, cancellation)).IsDeleted;

    /// <summary>
    /// Yields the current value, each change, and at last the deletion. <paramref name="seen"/> is the ID of the client's last message,
    /// possibly from another node, or empty.
    /// </summary>
    public static async IAsyncEnumerable<Message> FollowAsync(
        ICrdts crdts, CrdtName name, string seen, [EnumeratorCancellation] CancellationToken cancellation)
    {
        var start = seen.Length > 0 ? await WatchStart.CatchUpAsync(crdts, name, cancellation) : new WatchStart();
        if (start.IsDeleted)
        {
            yield return new Deleted(name);
            yield break;
        }

        if (start.Warning is { } warning)
            yield return new Behind(warning);
        await foreach (var view in crdts.WatchAsync(name, cancellation))
        {
            var shown = new Shown(view, IdOf(view.Value));
            // Skip only the initial value if the client already has it.
            if (!string.Equals(shown.Id, seen, StringComparison.Ordinal))
                yield return shown;
            seen = "";
        }

        yield return new Deleted(name);
    }

    public static void Write(IBufferWriter<byte> output, Message message)
    {
        switch (message)
        {
            case Shown(var view, var id):
                Encoding.UTF8.GetBytes($"id: {id}\n", output);
                ServerSentEvents.WriteMessage(
                    output, NodeJson.Line(new CrdtJson.CrdtBody(view.Name.Name, view.Name.Type.Name, view.Value, By: view.By)));
                break;
            case Behind(var error):
                output.Write("event: behind\n"u8);
                ServerSentEvents.WriteMessage(output, NodeJson.Line(new NodeJson.ErrorBody(error)));
                break;
            case Deleted(var name):
                Encoding.UTF8.GetBytes($"event: deleted\nid: {DeletedId}\n", output);
                var body = new CrdtJson.DeletedCrdtBody(name.Name, name.Type.Name, Deleted: true);
                ServerSentEvents.WriteMessage(output, NodeJson.Line(body));
                break;
        }
    }

    private static string IdOf(JsonNode? value) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(value?.ToJsonString() ?? "")).AsSpan(0, IdBytes));

    internal abstract record Message;

    /// <summary>The CRDT's value, with its hash as the event ID.</summary>
    internal sealed record Shown(CrdtView View, string Id) : Message;

    /// <summary>A warning that the next values may be older than the client's.</summary>
    internal sealed record Behind(string Error) : Message;

    /// <summary>The last message of a stream.</summary>
    internal sealed record Deleted(CrdtName Name) : Message;
}
