using System.Buffers;
using System.Text;
using ActorDist.Cluster.Crdts.Watching;
using ActorDist.Node.Http;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Capabilities.Crdts;

/// <summary>Writes a CRDT's watch as server-sent events. Each message has the whole value, so a client can resume on any node.</summary>
internal static class CrdtStream
{
    /// <summary>Returns the ID of the client's last message, or null.</summary>
    /// <exception cref="RefusedRequestException">The ID is malformed.</exception>
    public static WatchId? Seen(HttpRequest request)
    {
        var seen = ServerSentEvents.Seen(request);
        if (seen.Length == 0)
            return null;
        return WatchId.Parse(seen) ?? throw RefusedRequestException.BadRequest(
            $"after or {ServerSentEvents.ResumeHeader} must be the id of a message, {WatchId.Length} hexadecimal digits; it is '{seen}'.");
    }

    public static void Write(IBufferWriter<byte> output, WatchMessage message)
    {
        switch (message)
        {
            case WatchMessage.Shown(var view, var id):
                Encoding.UTF8.GetBytes($"id: {id}\n", output);
                ServerSentEvents.WriteMessage(
                    output, NodeJson.Line(new CrdtJson.CrdtBody(view.Name.Name, view.Name.Type.Name, view.Value, By: view.By)));
                break;
            case WatchMessage.Behind behind:
                output.Write("event: behind\n"u8);
                ServerSentEvents.WriteMessage(output, NodeJson.Line(new CrdtJson.BehindBody(behind.Error, behind.HasMajority)));
                break;
            case WatchMessage.Deleted(var name):
                Encoding.UTF8.GetBytes($"event: deleted\nid: {WatchId.Deletion}\n", output);
                var body = new CrdtJson.DeletedCrdtBody(name.Name, name.Type.Name, Deleted: true);
                ServerSentEvents.WriteMessage(output, NodeJson.Line(body));
                break;
        }
    }
}
