namespace ActorDist.Verification.Models.KeyValue;

/// <summary>A request to one key of a key-value store.</summary>
/// <param name="Function">The request.</param>
/// <param name="Value">The new value or the suffix; empty for a get.</param>
internal readonly record struct KeyValueInput(KeyValueFunction Function, string Value);
