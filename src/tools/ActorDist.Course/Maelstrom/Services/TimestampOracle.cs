using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary><c>lin-tso</c>: strictly increasing timestamps, starting at 0.</summary>
internal sealed class TimestampOracle : IService
{
    private long _next;

    /// <inheritdoc/>
    public JsonObject Handle(string client, JsonObject request) => request["type"]?.ToString() is "ts"
        ? new JsonObject { ["type"] = "ts_ok", ["ts"] = _next++ }
        : Message.Error(ProtocolError.NotSupported, "the timestamp service supports only ts");
}
