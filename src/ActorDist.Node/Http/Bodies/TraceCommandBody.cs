using System.Text.Json.Serialization;
using ActorDist.Cluster.Tracing;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The words of a pbm command, without <c>--trace</c>.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record TraceCommandBody(string[]? Command = null);

/// <summary>A traced command: whether it succeeded, the text that pbm prints for it, and its path.</summary>
internal sealed record TracedBody(bool Succeeded, string Reply, OperationTrace Trace)
{
    /// <summary>The reply as a terminal shows it.</summary>
    public string Display { get; init; } = "";
}
