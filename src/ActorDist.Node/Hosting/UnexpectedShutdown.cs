using System.Diagnostics.CodeAnalysis;
using ActorDist.Cluster.AkkaBindings;
using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Reports a shutdown as a failure unless the node left, was stopped or was downed. Akka's own reason does not tell: it says "downed"
/// whatever stopped the cluster daemon. This listener has no mailbox, so it has seen every event that was published before the shutdown.
/// </summary>
[SuppressMessage("Design", "MA0097", Justification = "The ordering is inherited from Akka's actor references.")]
internal sealed class UnexpectedShutdown(ExtendedActorSystem system, IHostApplicationLifetime host) : MinimalActorRef
{
    private volatile bool _isDowned;
    private Exception? _crash;

    public override ActorPath Path { get; } = new RootActorPath(Address.AllSystems, "/actordist-shutdown");

    public override IActorRefProvider Provider => system.Provider;

    public static void Watch(ActorSystem system, IHostApplicationLifetime host, Action<Exception> onFatal)
    {
        var listener = new UnexpectedShutdown((ExtendedActorSystem)system, host);
        system.EventStream.Subscribe(listener, typeof(ClusterEvent.MemberDowned));
        system.EventStream.Subscribe(listener, typeof(Error));
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "report-cause", () =>
        {
            if (!listener.IsExpected(shutdown.ShutdownReason))
                onFatal(listener.Describe(shutdown.ShutdownReason));
            return Task.FromResult(Done.Instance);
        });
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is ClusterEvent.MemberDowned downed)
            _isDowned |= downed.Member.UniqueAddress.Equals(Akka.Cluster.Cluster.Get(system).SelfUniqueAddress);
        else if (message is Error { Cause: not null } error && error.LogSource.Contains(AkkaPaths.ClusterCore, StringComparison.Ordinal))
            Volatile.Write(ref _crash, error.Cause);
    }

    private bool IsExpected(CoordinatedShutdown.Reason reason) => reason switch
    {
        CoordinatedShutdown.ClrExitReason or CoordinatedShutdown.ClusterLeavingReason => true,
        CoordinatedShutdown.ClusterDowningReason => _isDowned,
        // A host whose start was cancelled or has failed terminates the system. The node reports that cause itself.
        CoordinatedShutdown.ActorSystemTerminateReason => !host.ApplicationStarted.IsCancellationRequested,
        _ => false,
    };

    private InvalidOperationException Describe(CoordinatedShutdown.Reason reason)
    {
        if (reason is CoordinatedShutdown.ClusterJoinUnsuccessfulReason)
            return new("The node did not join a cluster within akka.cluster.shutdown-after-unsuccessful-join-seed-nodes.");
        if (Volatile.Read(ref _crash) is { } crash)
            return new($"Akka's cluster daemon crashed with {crash.GetType().Name}: {crash.Message}", crash);

        return new("The actor system stopped, although the node was neither stopped nor downed. Look for an earlier error in its log.");
    }
}
