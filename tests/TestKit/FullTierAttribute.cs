using Xunit.v3;

namespace ActorDist.Testing;

/// <summary>
/// Runs only with <c>test.sh --full</c>. Use it for tests that start their own node processes, need more than the .NET SDK, or take
/// more than a few seconds.
/// </summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class FullTierAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("tier", "full")];
}
