using Akka.Actor;
using Akka.Configuration;

namespace ActorDist.Management.Membership;

/// <summary>Why a node is in no cluster, and what to check. Both depend on how the node is set up to join.</summary>
internal sealed record JoinAdvice(string Reason, string Remedy)
{
    private const int MaxListedSeeds = 10;
    private const string Bootstrap = "akka.management.cluster.bootstrap";
    private const string PassiveConnections = "akka.remote.use-passive-connections";

    /// <summary>For an ActorDist node that finds its peers through DNS or Kubernetes.</summary>
    public static JoinAdvice OfDiscovery { get; } = new(
        "Not in a cluster: this node is searching for its peers, as actordist.discovery specifies.",
        "Check that discovery returns the other nodes, and that they are running.");

    public static JoinAdvice Of(ActorSystem system) =>
        system.WithExtension<Override, OverrideProvider>().Advice ?? Of(system.Settings.Config);

    public static JoinAdvice Of(Config config)
    {
        // Cluster Bootstrap does nothing if there are seed nodes.
        if (config.GetStringList("akka.cluster.seed-nodes", []) is { Count: > 0 } seeds)
        {
            var remedy = "Check that a seed is running and has joined, and that its address and actor system name match exactly.";

            // If two nodes connect to each other at once, Akka can leave the connection with the seed's replies unread.
            if (config.GetBoolean(PassiveConnections))
                remedy += $" If a seed logs this node's InitJoin, its replies are lost: restart this node with {PassiveConnections} = off.";
            return new JoinAdvice($"Not in a cluster: no seed node has accepted this node. The seeds are {List([.. seeds])}.", remedy);
        }

        if (config.HasPath(Bootstrap))
            return OfBootstrap(config.GetConfig(Bootstrap));
        return new JoinAdvice(
            "Not in a cluster: neither seed nodes nor Cluster Bootstrap are configured.",
            "Set akka.cluster.seed-nodes, or check the code that calls Cluster.Join.");
    }

    /// <summary>For a node whose disk belongs to a replica set.</summary>
    public static JoinAdvice OfReplica(IReadOnlyList<Address> seeds) => new(
        "Not in a cluster: this node has data, so it waits for the other replicas of its cluster."
            + (seeds.Count == 0 ? "" : $" The seeds are {List([.. seeds.Select(seed => $"{seed}")])}."),
        "Start the other replicas, and check the network.");

    /// <summary>Sets the advice of a node that joins by its own means, and so hides its seeds from Akka.</summary>
    public void UseFor(ActorSystem system) => system.WithExtension<Override, OverrideProvider>().Advice = this;

    public override string ToString() => $"{Reason} {Remedy}";

    private static string List(string[] seeds) =>
        string.Join(", ", seeds.Take(MaxListedSeeds)) + (seeds.Length > MaxListedSeeds ? $" and {seeds.Length - MaxListedSeeds} more" : "");

    private static JoinAdvice OfBootstrap(Config bootstrap)
    {
        const string Required = "required-contact-point-nr";
        var count = bootstrap.GetInt($"contact-point-discovery.{Required}", 2);
        var service = bootstrap.GetString("contact-point-discovery.service-name", "");

        // Akka.Management's default is a placeholder in angle brackets.
        var named = string.IsNullOrEmpty(service) || service.StartsWith('<') ? "" : $" of the service '{service}'";
        var rule = bootstrap.GetBoolean("new-cluster-enabled", true)
            ? $"It forms one only after it has discovered {count} contact points{named} ({Required})."
            : "It never forms one, because new-cluster-enabled is off.";
        return new JoinAdvice(
            $"Not in a cluster: Cluster Bootstrap has found no cluster to join. {rule}",
            "Check that enough nodes are running, that discovery returns them, and that their Akka.Management ports are reachable.");
    }

    private sealed class Override : IExtension
    {
        public JoinAdvice? Advice { get; set; }
    }

    private sealed class OverrideProvider : ExtensionIdProvider<Override>
    {
        public override Override CreateExtension(ExtendedActorSystem system) => new();
    }
}
