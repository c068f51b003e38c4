using System.Buffers;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorDist.Cluster.Crdts;

namespace ActorDist.Node.Http;

/// <summary>
/// What a replicated object shows, as server-sent events. Each message has the whole value, so a reader that goes on at another node lacks nothing
/// that is known there; first that node takes in what a majority has, or the reader is told that it could not.
/// </summary>
internal static class CrdtStream
{
    private const int IdBytes = 8;

    /// <summary>The ID of the last message that a reader has; empty for none.</summary>
    /// <exception cref="RefusedRequestException">It is none of this stream.</exception>
    public static string Seen(HttpRequest request)
    {
        var seen = ServerSentEvents.Seen(request);
        return seen.Length is 0 or 2 * IdBytes && seen.All(char.IsAsciiHexDigitLower)
            ? seen
            : throw RefusedRequestException.BadRequest(
                $"after or {ServerSentEvents.ResumeHeader} must be the id of a message, {2 * IdBytes} hexadecimal digits; it is '{seen}'.");
    }

    /// <summary>What the object shows, now and after each change.</summary>
    /// <param name="crdts">The objects.</param>
    /// <param name="name">Which.</param>
    /// <param name="seen">The ID of the last message that the reader has, perhaps of another node; empty for none.</param>
    /// <param name="cancellation">Ends it.</param>
    public static async IAsyncEnumerable<Message> FollowAsync(
        ICrdts crdts, CrdtName name, string seen, [EnumeratorCancellation] CancellationToken cancellation)
    {
        if (seen.Length > 0 && await CatchUpAsync(crdts, name, cancellation) is { } error)
            yield return new Behind(error);
        await foreach (var view in crdts.WatchAsync(name, cancellation))
        {
            var shown = new Shown(view, IdOf(view.Value));
            // Only the first can be what the reader has.
            if (!string.Equals(shown.Id, seen, StringComparison.Ordinal))
                yield return shown;
            seen = "";
        }
    }

    /// <summary>Writes a message.</summary>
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

    /// <summary>Has this node take in what a majority has.</summary>
    /// <returns>Why it could not; null where it has.</returns>
    private static async Task<string?> CatchUpAsync(ICrdts crdts, CrdtName name, CancellationToken cancellation)
    {
        try
        {
            await crdts.GetAsync(name, CrdtLevel.Majority, cancellation);
            return null;
        }
        catch (CrdtRefusedException refused)
        {
            // What is in no majority will come; what was deleted ends the stream.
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

    /// <summary>Something that a reader is told.</summary>
    internal abstract record Message;

    /// <summary>What the object shows, and the name of that value.</summary>
    internal sealed record Shown(CrdtView View, string Id) : Message;

    /// <summary>What follows may be older than what the reader has.</summary>
    internal sealed record Behind(string Error) : Message;
}
