using Xunit.v3;

namespace ActorDist.Testing;

/// <summary>Marks a test that starts a process or an actor system. <c>test.sh --fast</c> skips it.</summary>
[AttributeUsage(AttributeTargets.Class | AttributeTargets.Method)]
internal sealed class SlowAttribute : Attribute, ITraitAttribute
{
    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => [new("speed", "slow")];
}
