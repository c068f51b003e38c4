using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>Three members whose clients' waits are measured. They are numbered from 0.</summary>
internal interface IWaitedCluster : IAsyncDisposable
{
    string Name { get; }

    Task StartAsync(CancellationToken cancellation);

    /// <summary>Restarts the members that have ended, as a supervisor would.</summary>
    void Supervise();

    /// <summary>Waits until all members work. Returns the one whose loss costs most: the leader, or the shard coordinator's node.</summary>
    Task<int> SettleAsync(CancellationToken cancellation);

    ProcessIdentity ProcessOf(int member);

    /// <summary>Replaces the earlier callers with new ones, whose list of addresses starts at this member.</summary>
    IReadOnlyList<Caller> Connect(int first);
}
