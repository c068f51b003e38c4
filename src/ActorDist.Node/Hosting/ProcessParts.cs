using Akka.Configuration;

namespace ActorDist.Node.Hosting;

/// <summary>What every actor system of a process shares.</summary>
/// <param name="Given">The settings that the operator wrote.</param>
/// <param name="Replace">Overrides service registrations.</param>
/// <param name="Ports">The ports for clients.</param>
/// <param name="Standby">Serves them while no actor system does.</param>
internal sealed record ProcessParts(Config Given, Action<IServiceCollection> Replace, ClientPorts Ports, StandbyServer Standby);
