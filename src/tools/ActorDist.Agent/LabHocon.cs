using ActorDist.Agent.AkkaBindings;
using ActorDist.Harness.Applications;
using ActorDist.Lab.Rewriting;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;

namespace ActorDist.Agent;

/// <summary>Gives the lab's overrides to an application that neither uses Akka.Hosting nor reads them itself.</summary>
internal static class LabHocon
{
    /// <summary>The overrides set this, so that they are applied only once.</summary>
    public const string Marker = "actordist-lab.is-applied";

    /// <summary>With the stock files of Akka, it does nothing.</summary>
    public static void Install()
    {
        if (RewrittenAkka.IsLoaded)
            RewrittenAkka.Set(Hook.Configure, (config, setup) => Apply((Config)config!, (ActorSystemSetup?)setup));
    }

    private static Config Apply(Config config, ActorSystemSetup? setup)
    {
        var overrides = Environment.GetEnvironmentVariable(AgentSettings.HoconVariable);
        if (overrides is null || config.HasPath(Marker) || !IsCluster(config, setup))
            return config;
        return ConfigurationFactory.ParseString(overrides).WithFallback(config);
    }

    /// <summary>A process may also have a local actor system, such as for its streams.</summary>
    private static bool IsCluster(Config config, ActorSystemSetup? setup)
    {
        var bootstrap = setup?.Get<BootstrapSetup>() ?? default;
        if (bootstrap is { HasValue: true, Value.ActorRefProvider: { HasValue: true } chosen })
            return chosen.Value is ProviderSelection.Cluster;
        return config.GetString("akka.actor.provider", "local").Contains("cluster", StringComparison.OrdinalIgnoreCase);
    }
}
