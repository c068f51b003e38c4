using Akka.Actor;

namespace ActorDist.Cluster.Storage;

/// <summary>Can delay loading by <see cref="DurableDataStore"/> until the stored data has been checked. Open by default.</summary>
internal sealed class DurableDataGate : IExtension
{
    private Task<TimeSpan> _away = Task.FromResult(TimeSpan.Zero);

    /// <summary>
    /// Completes with the node's downtime once loading may begin. Pruning markers are extended by that time, because other nodes may still
    /// return without having seen them.
    /// </summary>
    public Task<TimeSpan> Away => Volatile.Read(ref _away);

    /// <summary>The gate of an actor system.</summary>
    public static DurableDataGate Get(ActorSystem system) => system.WithExtension<DurableDataGate, Provider>();

    /// <summary>Delays loading until the task completes. Call it before the replicator starts.</summary>
    internal void WaitFor(Task<TimeSpan> away) => Volatile.Write(ref _away, away);

    private sealed class Provider : ExtensionIdProvider<DurableDataGate>
    {
        public override DurableDataGate CreateExtension(ExtendedActorSystem system) => new();
    }
}
