using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Health;

/// <summary>Raises the <see cref="ClusterVersion"/> for the operator, once every member and replica runs this release.</summary>
internal sealed class UpgradeFinalizer(ActorSystem system, NodeDirectory directory, IReplicas replicas)
{
    private static readonly TimeSpan ConfirmTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private readonly ClusterVersion _version = ClusterVersion.Get(system);

    /// <summary>The doctor's note. It is not a warning, because waiting before finalizing is good practice.</summary>
    public IEnumerable<HealthFinding> Findings => _version.Allows(ClusterVersion.Newest) || replicas.View.Configuration.Epoch == 0 ? [] :
    [
        new("upgrade", HealthStatus.Ok, "The upgrade is not finalized: you can roll back, and new formats are off.",
            "When every node is upgraded, run 'cluster finalize-upgrade'."),
    ];

    /// <summary>Why the upgrade cannot be finalized, or null. A node that is down could return with its old version.</summary>
    public static string? Obstacle(IEnumerable<string> members, Configuration replicas, Dictionary<ReplicaId, NodeDescription> reachable)
    {
        var outdated = reachable.Values.Where(node => node.NewestWire < ClusterVersion.Newest).Select(node => node.Name).ToList();
        var missing = members.Except(reachable.Values.Select(node => node.Name), StringComparer.Ordinal)
            .Union(replicas.Members.Where(one => !reachable.ContainsKey(one.Id)).Select(one => one.Name), StringComparer.Ordinal).ToList();
        return replicas.Epoch == 0 ? "this node does not know the replica set yet. Ask a ready node"
            : outdated.Count > 0 ? $"an older version runs on {string.Join(", ", outdated)}. Finish the rolling upgrade first"
            : missing.Count > 0 ? $"{string.Join(", ", missing)} cannot be reached. Start or replace every node first"
            : null;
    }

    /// <summary>Finalizes the upgrade, and waits until every member has stored that. It is safe to repeat.</summary>
    /// <exception cref="CommandRefusedException">It is not finalized on every member.</exception>
    public async Task FinalizeAsync()
    {
        var cluster = Akka.Cluster.Cluster.Get(system);
        var (members, reachable) = (cluster.State.Members.Select(NodeDirectory.NameOf), new ReachableNodes(cluster, directory).ByDisk());
        if (!_version.Allows(ClusterVersion.Newest) && Obstacle(members, replicas.View.Configuration, reachable) is { } obstacle)
            throw new CommandRefusedException($"The upgrade was not finalized: {obstacle}.");
        _version.Raise(ClusterVersion.Newest);

        var began = TimeProvider.System.GetTimestamp();
        while (directory.Nodes.FirstOrDefault(node => node.OldestWire < ClusterVersion.Newest) is { } behind)
        {
            if (TimeProvider.System.GetElapsedTime(began) > ConfirmTimeout)
                throw new CommandRefusedException($"{behind.Name} has not confirmed the finalization. Do not roll back. Try again.");
            await Task.Delay(PollInterval);
        }
    }
}
