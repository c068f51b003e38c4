namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>A policy in the model. <paramref name="Due"/> is the time of its next scheduled run.</summary>
internal sealed record ModelPolicy(string Name, PolicyRule Rule, double? Due)
{
    public bool HasWebhook { get; init; }

    /// <inheritdoc cref="ModelGroup.Scaled"/>
    public (double From, double To)? Scaled { get; init; }
}
