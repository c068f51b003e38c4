using Akka.Actor;
using Akka.Hosting;

namespace ActorDist.Coordination;

/// <summary>Adds the lease to an application, and gives its actors their fencing tokens.</summary>
public static class LeaseExtensions
{
    /// <summary>Configures the lease. Pass the same options as <c>LeaseImplementation</c> to the resolver, singletons and shard regions.</summary>
    public static AkkaConfigurationBuilder WithActorDistLease(this AkkaConfigurationBuilder builder, LeaseOption lease)
    {
        ArgumentNullException.ThrowIfNull(lease);
        lease.Apply(builder);
        return builder;
    }

    /// <summary>
    /// Returns the fencing token of the singleton or shard that this actor runs in. Read it when the actor starts and send it with every
    /// write. The resource must reject a token that is lower than one it has seen.
    /// </summary>
    /// <exception cref="InvalidOperationException">The actor does not run under an ActorDist lease.</exception>
    public static long GetFencingToken(this IActorContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        var granted = LeaseRegistry.Get(context.System).Granted;
        for (var path = context.Self.Path.Parent; path is not (null or RootActorPath); path = path.Parent)
        {
            // These are the names under which Akka's singleton manager and shard take their leases.
            var shard = Uri.UnescapeDataString($"{path.Parent.Name}-{path.Name}");
            if (granted.TryGetValue($"{context.System.Name}-singleton-{path}", out var lease)
                || (path.Elements is ["system", _, _, _] && granted.TryGetValue($"{context.System.Name}-shard-{shard}", out lease)))
            {
                return lease.FencingToken;
            }
        }

        throw new InvalidOperationException(
            $"{context.Self.Path} does not run under an ActorDist lease. Set LeaseImplementation in its singleton or shard options.");
    }
}
