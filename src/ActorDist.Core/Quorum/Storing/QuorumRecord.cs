using ActorDist.Core.Quorum.Objects;

namespace ActorDist.Core.Quorum.Storing;

/// <summary>A replica's stored record of one key. Immutable.</summary>
/// <param name="Epoch">The origin epoch for local writes to this key, or 0 if the next write needs a new one.</param>
/// <param name="Object">The object.</param>
internal sealed record QuorumRecord(ulong Epoch, VersionedObject Object);
