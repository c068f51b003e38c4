using System.Collections.Concurrent;
using Akka;
using Akka.Actor;
using Akka.Configuration;
using Akka.Coordination;

namespace ActorDist.Coordination;

/// <summary>The state that the leases of an actor system share.</summary>
internal sealed class LeaseRegistry : IExtension
{
    private static readonly string[] ConnectionSettings = ["lease-class", "nodes", "token-file", "authority"];
    private readonly ConcurrentDictionary<string, Lazy<LeaseSessions>> _sessions = new(StringComparer.Ordinal);
    private readonly ActorSystem _system;

    private LeaseRegistry(ActorSystem system)
    {
        _system = system;

        // Akka does not wait for Release. Without these tasks, the next owner would wait for the lease to expire.
        foreach (var phase in (string[])[CoordinatedShutdown.PhaseClusterExitingDone, CoordinatedShutdown.PhaseBeforeActorSystemTerminate])
        {
            CoordinatedShutdown.Get(system).AddTask(phase, "release-actordist-leases", async () =>
            {
                await Task.WhenAll(Granted.Values.Select(lease => lease.Pending)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                return Done.Instance;
            });
        }
    }

    /// <summary>For each name, the lease that was last granted in this actor system.</summary>
    public ConcurrentDictionary<string, ActorDistLease> Granted { get; } = new(StringComparer.Ordinal);

    public static LeaseRegistry Get(ActorSystem system) => system.WithExtension<LeaseRegistry, Provider>();

    /// <summary>Akka does not pass a lease its configuration path, so equal settings identify a shared connection.</summary>
    public LeaseSessions SessionsOf(LeaseSettings settings, Func<ActorSystem, Config, Func<IEnumerable<ILockNode>>> connect)
    {
        var (config, timeouts) = (settings.LeaseConfig, settings.TimeoutSettings);
        var key = $"{timeouts} {string.Join('|', ConnectionSettings.Select(config.GetValue))}";
        return _sessions.GetOrAdd(key, new Lazy<LeaseSessions>(() => new LeaseSessions(_system, timeouts, connect(_system, config)))).Value;
    }

    /// <inheritdoc cref="LeaseSessions.Unreleased"/>
    public IEnumerable<string> Unreleased<TNode>() =>
        _sessions.Values.Where(each => each.IsValueCreated).SelectMany(each => each.Value.Unreleased<TNode>());

    private sealed class Provider : ExtensionIdProvider<LeaseRegistry>
    {
        public override LeaseRegistry CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
