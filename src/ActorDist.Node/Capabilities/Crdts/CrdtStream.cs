using System.Buffers;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;

namespace ActorDist.Node.Http;

/// <summary>
/// Streams a CRDT's value as server-sent events. Each message has the whole value, so a client can resume on any node. On resume, the node
/// first reads from a majority, and warns the client if that fails.
/// </summary>
internal static class CrdtStream
{
    private const int IdBytes = 8;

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

    /// <summary>
    /// Yields the current value and then each change. <paramref name="seen"/> is the ID of the client's last message, possibly from another
    /// node, or empty.
    /// </summary>
    public static async IAsyncEnumerable<Message> FollowAsync(
        ICrdts crdts, CrdtName name, string seen, [EnumeratorCancellation] CancellationToken cancellation)
    {
        if (seen.Length > 0 && await CatchUpAsync(crdts, name, cancellation) is { } error)
            yield return new Behind(error);
        await foreach (var view in crdts.WatchAsync(name, cancellation))
        {
            var shown = new Shown(view, IdOf(view.Value));
            // Skip only the initial value if the client already has it.
            if (!string.Equals(shown.Id, seen, StringComparison.Ordinal))
                yield return shown;
            seen = "";
        }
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
        }
    }

    /// <summary>Merges the state of a majority into this node.</summary>
    /// <returns>A warning for the client, or null.</returns>
    private static async Task<string?> CatchUpAsync(ICrdts crdts, CrdtName name, CancellationToken cancellation)
    {
        try
        {
            await crdts.GetAsync(name, CrdtLevel.Majority, cancellation);
            return null;
        }
        catch (CrdtRefusedException refused)
        {
            // A missing CRDT needs no warning: either it has yet to replicate, or it was deleted and the stream ends.
            return refused.Reason == CrdtRefusal.Malformed
                ? $"the following values may be older than those already received: {refused.Message}"
                : null;
        }
        catch (CrdtUnansweredException unanswered)
        {
            return $"the following values may be older than those already received: {unanswered.Message}";
        }
    }

    private static string IdOf(JsonNode? value) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(value?.ToJsonString() ?? "")).AsSpan(0, IdBytes));

    internal abstract record Message;

    /// <summary>The CRDT's value, with its hash as the event ID.</summary>
    internal sealed record Shown(CrdtView View, string Id) : Message;

    /// <summary>A warning that the next values may be older than the client's.</summary>
    internal sealed record Behind(string Error) : Message;
}
