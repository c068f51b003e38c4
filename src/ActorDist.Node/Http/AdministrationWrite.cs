namespace ActorDist.Node.Http;

/// <summary>Marks a single route whose answer <see cref="IdempotentRequests"/> stores and replays.</summary>
internal sealed class AdministrationWrite;
