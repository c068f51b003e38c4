using ActorDist.Faults.Tested;
using Akka.Actor;
using Akka.Hosting;

namespace ActorDist.Faults;

/// <summary>Lets tests inject network faults into an Akka.Hosting application.</summary>
public static class TestedHosting
{
    /// <summary>
    /// Installs the fault-injecting transport if a test started this actor system, in the test's process or a separate one. Otherwise does
    /// nothing.
    /// </summary>
    public static AkkaConfigurationBuilder AddFaults(this AkkaConfigurationBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        if (TestedIdentity.Current is not { } identity)
            return builder;
        if (identity.IsInTest)
            builder.AddHocon("akka.coordinated-shutdown.run-by-actor-system-terminate = off", HoconAddMode.Prepend);
        return builder.AddHocon(TestedTransport.Hocon, HoconAddMode.Prepend)
            .AddSetup(identity)
            .AddStartup((system, _) =>
            {
                var address = ((ExtendedActorSystem)system).Provider.DefaultAddress;
                if (address.Port is null)
                    throw new InvalidOperationException($"The links of {identity.Name} cannot be broken: .AddFaults() requires .WithRemoting.");
                RequireOnlyTestedTransports(system, identity.Name);
                identity.Listens(system, address, hasStarted: true);
            });
    }

    /// <summary>
    /// Throws if later HOCON has replaced the test transport or added another. Partitions would then drop nothing, and every test would
    /// pass.
    /// </summary>
    internal static void RequireOnlyTestedTransports(ActorSystem system, string node)
    {
        foreach (var transport in system.Settings.Config.GetStringList("akka.remote.enabled-transports"))
        {
            var name = system.Settings.Config.GetString($"{transport}.transport-class");
            if (Type.GetType(name) != typeof(TestedTransport))
            {
                throw new InvalidOperationException(
                    $"The links of {node} cannot be broken: {transport}.transport-class is '{name}'. "
                    + "Call .AddFaults() after all HOCON that sets the transport, and enable only akka.remote.dot-netty.tcp.");
            }
        }
    }
}
