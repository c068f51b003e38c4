using System.Runtime.CompilerServices;
using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.SBR;
using Akka.Remote;

namespace ActorDist.Cluster.Membership;

/// <summary>
/// Akka's split-brain resolver, with <c>stable-after</c> measured on the monotonic clock. Akka uses the wall clock: a step forward
/// removes a minority that is still running, and a step back postpones downing by the size of the step.
/// </summary>
/// <remarks>
/// The resolver is internal to Akka and cannot be subclassed, so its deadline is bound by name. With the default strategy, that
/// deadline never passes, and <see cref="PartitionResolver"/> decides instead.
/// </remarks>
internal class MonotonicDowningProvider(ActorSystem system, Akka.Cluster.Cluster cluster) : IDowningProvider
{
    private static readonly Deadline Passed = new(DateTime.MinValue);
    private static readonly Deadline NotPassed = new(DateTime.MaxValue);
    private readonly SplitBrainResolverProvider _akka = new(system, cluster);
    private readonly Akka.Cluster.Cluster _cluster = cluster;

    /// <inheritdoc />
    public TimeSpan DownRemovalMargin => _akka.DownRemovalMargin;

    /// <inheritdoc />
    public Props DowningActorProps
    {
        get
        {
            // An application may select this provider without calling any of our registrations.
            CheckAkka();
            return Props.CreateBy(new Producer(_akka.DowningActorProps, Time, _cluster));
        }
    }

    /// <summary>The source of monotonic timestamps.</summary>
    protected virtual TimeProvider Time => TimeProvider.System;

    /// <summary>Without this check, the resolver would fail inside Akka's cluster daemon.</summary>
    public static void CheckAkka() => AkkaInternals.Require(nameof(MonotonicDowningProvider), static () =>
    {
        RuntimeHelpers.RunClassConstructor(typeof(AkkaResolver).TypeHandle);
        RuntimeHelpers.RunClassConstructor(typeof(GossipReachability).TypeHandle);
    });

    private sealed class Producer(Props props, TimeProvider time, Akka.Cluster.Cluster cluster) : IIndirectActorProducer
    {
        public Type ActorType => props.Type;

        public ActorBase Produce()
        {
            var actor = (ActorBase)Activator.CreateInstance(props.Type, props.Arguments)!;
            var resolver = new AkkaResolver(actor);
            var stableAfter = new SplitBrainResolverSettings(cluster.System.Settings.Config).DowningStableAfter;
            var stableSince = time.GetTimestamp();
            var own = ReplicaMembership.HasDefaultStrategy(cluster.System) ? new PartitionResolver(cluster, stableAfter, time) : null;
            resolver.Intercept((message, receive) =>
            {
                if (AkkaResolver.IsTick(message))
                    own?.Tick();
                var akkaMayDecide = own is null && time.GetElapsedTime(stableSince) >= stableAfter;
                var deadline = akkaMayDecide ? Passed : NotPassed;
                resolver.StableDeadline = deadline;
                var isHandled = receive(message);

                // Restart the stable-after timer if the resolver replaced its deadline, which it does when membership or reachability
                // changes.
                if (!ReferenceEquals(resolver.StableDeadline, deadline))
                    stableSince = time.GetTimestamp();
                return isHandled;
            });
            return actor;
        }

        public void Release(ActorBase actor)
        {
            // Nothing to do: the resolver releases its resources in PostStop.
        }
    }
}
