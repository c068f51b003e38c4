using System.Text.Json.Nodes;

namespace ActorDist.Course.Maelstrom.Services;

/// <summary>A built-in service that nodes can call over the network. It never fails.</summary>
internal interface IService
{
    /// <summary>Answers a request.</summary>
    /// <returns>The reply body, without in_reply_to.</returns>
    JsonObject Handle(string client, JsonObject request);
}
