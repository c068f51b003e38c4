using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Backups;

/// <summary>Tells a dry run which effects a restored register would have outside the cluster. Register it as a service.</summary>
internal interface IRestorePreview
{
    /// <summary>Returns one line per effect, and none for a register of another kind. Must change nothing.</summary>
    Task<IReadOnlyList<string>> EffectsAsync(RegisterKey key, ReadOnlyMemory<byte> content, CancellationToken cancellation);
}
