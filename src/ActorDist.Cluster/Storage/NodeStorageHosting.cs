using ActorDist.Cluster.AkkaBindings;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;

namespace ActorDist.Cluster.Storage;

/// <summary>Makes the node's storage known to actors.</summary>
internal static class NodeStorageHosting
{
    /// <summary>
    /// Makes an open storage available to the actor system. Open it first, so that a damaged or locked directory fails before anything
    /// starts. The caller closes it after the system terminates.
    /// </summary>
    public static AkkaConfigurationBuilder AddNodeStorage(this AkkaConfigurationBuilder builder, INodeStorage storage)
    {
        DurableEnvelopes.CheckAkka();
        return builder.AddSetup(new NodeStorageSetup(storage));
    }

    /// <summary>Returns the storage that the system was given.</summary>
    /// <param name="system">The node's actor system.</param>
    /// <exception cref="ConfigurationException">The system was started without one.</exception>
    public static INodeStorage NodeStorage(this ActorSystem system) =>
        system.Settings.Setup.Get<NodeStorageSetup>() is { HasValue: true, Value: var setup }
            ? setup.Storage
            : throw new ConfigurationException($"The actor system {system.Name} has no node storage: call {nameof(AddNodeStorage)} first.");
}
