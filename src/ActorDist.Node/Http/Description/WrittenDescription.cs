using System.Text.Json.Nodes;

namespace ActorDist.Node.Http.Description;

/// <summary>Marks the route that serves a capability's hand-written OpenAPI document.</summary>
internal sealed record WrittenDescription(string Capability, Func<JsonObject> Read);
