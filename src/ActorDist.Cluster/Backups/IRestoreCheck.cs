using ActorDist.Core.Consensus;

namespace ActorDist.Cluster.Backups;

/// <summary>Checks each register of another cluster's backup before anything is written. Register it as a service.</summary>
internal interface IRestoreCheck
{
    /// <exception cref="BackupException">This cluster must not store the content.</exception>
    void Check(RegisterKey key, ReadOnlyMemory<byte> content);
}
