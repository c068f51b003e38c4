namespace ActorDist.Harness.Clients;

/// <summary>The answer of /v1/health: the doctor's summary from one node's view.</summary>
internal sealed record HealthView(
    string Node,
    string Status,
    string Message,
    IReadOnlyDictionary<string, string> Services,
    IReadOnlyList<HealthView.Seen> Nodes,
    IReadOnlyList<string> Causes,
    IReadOnlyList<string> Commands,
    IReadOnlyList<string> Notes)
{
    /// <summary>The node's lifecycle state. Null for an application.</summary>
    public string? State { get; init; }

    /// <summary>The members that the node reaches, including itself. Empty until it has joined.</summary>
    public string[] Reaches() => [.. Nodes.Where(node => node.State is not ("unreachable" or "gone" or "waiting" or "unknown")).Select(node => node.Name)];

    public sealed record Seen(string Name, string State, bool IsReplica, bool IsSuspected);
}
