namespace ActorDist.Client;

/// <summary>A state reported by <see cref="Registers.WatchAsync"/>.</summary>
/// <param name="Value">The value, or null if the register does not exist.</param>
public sealed record WatchedRegister(RegisterValue? Value)
{
    /// <summary>The version to resume after. It is 0 if the register does not exist.</summary>
    public long Version => Value?.Version ?? 0;
}
