using System.Collections.Immutable;

namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>One possible state of a group.</summary>
internal sealed record ModelGroup(GroupOperation.Configure Settings, int Size)
{
    public bool IsPaused { get; init; }

    /// <summary>Identifies the launch configuration.</summary>
    public int? Port { get; init; }

    /// <summary>The cooldown began at some time in this range.</summary>
    public (double From, double To)? Scaled { get; init; }

    public ImmutableHashSet<ModelPolicy> Policies { get; init; } = [];

    public ModelPolicy? Policy(string name) => Policies.FirstOrDefault(each => each.Name.Equals(name, StringComparison.Ordinal));

    /// <summary>Adds or replaces a policy.</summary>
    public ModelGroup With(ModelPolicy policy) => this with { Policies = Policies.Remove(Policy(policy.Name) ?? policy).Add(policy) };

    public bool Equals(ModelGroup? other) => other is not null
        && (Settings, Size, IsPaused, Port, Scaled) == (other.Settings, other.Size, other.IsPaused, other.Port, other.Scaled)
        && Policies.SetEquals(other.Policies);

    public override int GetHashCode() =>
        HashCode.Combine(Size, IsPaused, Scaled, Policies.Aggregate(0, (hash, each) => hash ^ each.GetHashCode()));

    public override string ToString() => $"{Settings.Name} of size {Size} in {Settings.Min}..{Settings.Max}"
        + (Port is null ? "" : $", with port {Port} and the policies [{GroupDefinition.Of(this).Policies}]")
        + (IsPaused ? ", paused" : "")
        + (Settings.Cooldown > 0 && Scaled is { } scaled ? $", cooling for {Settings.Cooldown} s from {scaled.From:0.000} s" : "")
        + (Policies.Min(each => each.Due) is { } due ? $", with a run due at {due:0.000} s" : "");
}
