using System.Net;
using System.Net.Sockets;
using ActorDist.Cluster.AkkaBindings;
using ActorDist.Cluster.Membership.Acceleration;
using ActorDist.Cluster.Membership.Evidence;
using ActorDist.Core.Membership;
using ActorDist.Management.Membership;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.Hosting;

namespace ActorDist.Cluster.Membership;

/// <summary>Adds the node directory and the failover optimizations to the actor system.</summary>
internal static class MembershipRegistration
{
    /// <summary>Starts the actor that maintains the node directory.</summary>
    public static AkkaConfigurationBuilder AddNodeDirectory(
        this AkkaConfigurationBuilder builder, NodeDirectory directory) => builder
        .WithCustomSerializer(
            "membership", [typeof(NodeDirectory.IMessage), typeof(EvidenceMessages.IMessage)], system => new MembershipSerializer(system))
        .WithActors((system, _) =>
        {
            if (AskPaths.MakeUnique(system) is { } error)
                system.Log.Warning("{0}", error);
            if (Akka.Cluster.Cluster.Get(system).Settings.DowningProviderType == typeof(MonotonicDowningProvider))
                MonotonicDowningProvider.CheckAkka();
            system.ActorOf(NodeDirectory.Keeper.Props(directory), NodeDirectory.Keeper.Name);
        });

    /// <summary>Starts the failover optimizations: crash detection, early minority shutdown and early retries after a removal.</summary>
    /// <param name="builder">The actor system's builder, with the node directory already added.</param>
    /// <param name="directory">Provides the members' hello addresses.</param>
    /// <param name="settings">Selects the enabled features.</param>
    /// <param name="isConnectable">Returns false if an injected fault has cut the link to the named node.</param>
    public static AkkaConfigurationBuilder AddTakeover(
        this AkkaConfigurationBuilder builder,
        NodeDirectory directory,
        TakeoverSettings settings,
        Func<string, bool> isConnectable) => builder
        .WithActors((system, _) =>
        {
            var board = EvidenceBoard.Get(system);
            var self = EvidenceActor.KeyOf(Akka.Cluster.Cluster.Get(system).SelfUniqueAddress);
            board.Uid = self.Uid;
            var hurries = settings.IsAccelerated && CanAccelerate(system.Log);
            if (settings.EarlyMinorityAfter is { } after)
                StartEarlyMinority(system, after);
            if (hurries)
                system.ActorOf(ShardAccelerator.Props(), "shard-hurry");
            if (settings.Hello is not { } endPoint)
                return;
            var hello = Listen(endPoint, self, Logging.GetLogger(system, typeof(HelloListener)));
            // Keep the port open until the actor system terminates, so that a node that is handing off shards does not look crashed.
            system.RegisterOnTermination(hello.Dispose);
            board.Hello = hello.EndPoint;
            system.ActorOf(EvidenceActor.Props(directory, isConnectable, hurries), EvidenceActor.Name);
            new ExitAnnouncement(Akka.Cluster.Cluster.Get(system), directory).Register();
        });

    internal static bool CanAccelerate(ILoggingAdapter log)
    {
        var error = AkkaInternals.Check("actordist.takeover.hurry", static () => AkkaTicks.Probe());
        if (error is not null)
            log.Warning("{0} Until then, failover waits for Akka's own timers", error);
        return error is null;
    }

    /// <summary>If the resolver kept the smaller side and that side stopped early, no node would be left.</summary>
    private static void StartEarlyMinority(ActorSystem system, TimeSpan after)
    {
        if (ReplicaMembership.KeepsMajority(system))
        {
            system.ActorOf(EarlyMinorityActor.Props(after), EarlyMinorityActor.Name);
            return;
        }

        system.Log.Warning("Early minority shutdown is off, because the downing strategy may keep a minority. Such a side cannot write "
            + "to registers. To keep the side that can, remove your settings of the downing provider and strategy");
    }

    private static HelloListener Listen(IPEndPoint endPoint, MemberKey self, ILoggingAdapter log)
    {
        try
        {
            return new HelloListener(endPoint, self, log);
        }
        catch (SocketException e)
        {
            throw new ConfigurationException($"Cannot listen at {endPoint} (actordist.takeover.hello-port): {e.Message}", e);
        }
    }
}
