using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover;

/// <summary>Three members whose client's wait is measured. They are numbered from 0.</summary>
internal interface IWaitedCluster : IAsyncDisposable
{
    string Name { get; }

    Task StartAsync(CancellationToken cancellation);

    /// <summary>Restarts the members that have ended, as a supervisor would.</summary>
    void Supervise();

    /// <summary>Waits until all members work. Returns the one whose loss costs most: the leader, or the shard coordinator's node.</summary>
    Task<int> SettleAsync(CancellationToken cancellation);

    ProcessIdentity ProcessOf(int member);

    /// <summary>Makes one attempt at a write, which is safe to repeat. Returns whether it was acknowledged.</summary>
    Task<bool> TryWriteAsync(int member, string id, CancellationToken cancellation);
}
