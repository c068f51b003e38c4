namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>An operation on the modelled group, or on the neighbour with which it trades names.</summary>
internal abstract record GroupOperation
{
    public bool OnNeighbour { get; init; }

    /// <summary>With a name, it goes to the group that has the name at that moment.</summary>
    public sealed record Scale(int Change, string? Name = null) : GroupOperation;

    public sealed record Configure(string Name, int Min, int Max, int Cooldown) : GroupOperation;

    public sealed record Pause(bool IsPaused) : GroupOperation;

    /// <summary>A launch configuration. Its port shows at the load balancer which one a server got.</summary>
    public sealed record Launch(int Port) : GroupOperation;

    public sealed record SavePolicy(string Policy, PolicyRule Rule, bool IsNew) : GroupOperation;

    public sealed record DeletePolicy(string Policy) : GroupOperation;

    public sealed record SetWebhook(string Policy, bool Exists) : GroupOperation;

    public sealed record Execute(string Policy, int Metric, bool ByWebhook = false) : GroupOperation;

    public sealed record Remove(string Server, bool Replace, bool Purge) : GroupOperation;

    public sealed record Protect(string Server, bool IsProtected) : GroupOperation;

    /// <summary>A read of the definition, with its result. The neighbour has no port.</summary>
    public sealed record Show(Configure Settings, int? Port, string Policies) : GroupOperation;

    /// <summary>A read with its result. Each route shows only some of the optional parts.</summary>
    public sealed record Read(int Size, bool IsPaused = false, string? Name = null, bool IsConverged = false) : GroupOperation
    {
        internal IReadOnlyList<string> Active { get; init; } = [];
    }
}
