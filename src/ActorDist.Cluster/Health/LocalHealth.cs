namespace ActorDist.Cluster.Health;

/// <summary>The doctor's inputs from its own node.</summary>
/// <param name="Name">The node's name.</param>
/// <param name="StartCommand">The command that starts missing nodes, or empty if the node does not know one.</param>
/// <param name="HasCutLinks">Whether an injected fault cuts a link of this node.</param>
/// <param name="ProbeAsync">Tries real operations.</param>
internal sealed record LocalHealth(string Name, string StartCommand, Func<bool> HasCutLinks, Func<Task<HealthProbe>> ProbeAsync);

/// <param name="ReadsQuorum">Whether a linearizable read succeeded.</param>
/// <param name="NotReady">Why /ready returns 503, or null.</param>
/// <param name="RejectsWrites">Whether the node awaits a restore, or is in a second cluster.</param>
internal sealed record HealthProbe(bool ReadsQuorum, string? NotReady, bool RejectsWrites = false)
{
    /// <summary>Whether the node is at its limit of idempotency keys. A write to any service can have a key.</summary>
    public bool RejectsNewKeys { get; init; }

    /// <summary>Whether the node is at its limit of CRDTs.</summary>
    public bool RejectsNewCrdts { get; init; }
}
