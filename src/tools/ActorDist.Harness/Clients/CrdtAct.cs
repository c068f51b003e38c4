namespace ActorDist.Harness.Clients;

/// <summary>A CRDT update: an action such as <c>add</c>, with its set element, amount or register value.</summary>
internal sealed record CrdtAct(string Act, string? Element = null, long? By = null, string? Value = null);
