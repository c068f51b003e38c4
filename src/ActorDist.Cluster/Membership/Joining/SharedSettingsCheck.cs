using ActorDist.Core.Lifecycle;
using ActorDist.Faults.Hocon;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;

namespace ActorDist.Cluster.Membership.Joining;

/// <summary>Tells the lifecycle if this node and the oldest member disagree on a setting that the whole cluster must share.</summary>
internal sealed class SharedSettingsCheck : ReceiveActor, IWithTimers
{
    public const string Name = "shared-settings";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// The settings that must match. For example, nodes with different shard counts would route one entity to different shards.
    /// </summary>
    private static readonly string[] Paths = ["actordist.requests.shards", "actordist.autoscale.convergence.shards"];

    public SharedSettingsCheck(NodeDirectory directory, string own)
    {
        var cluster = Akka.Cluster.Cluster.Get(Context.System);
        Receive<Check>(_ =>
        {
            // Find the oldest member that reports its settings, which embedded nodes do not. If it has not announced itself yet, check
            // again later.
            var oldest = cluster.State.Members.Where(member => member.Status is MemberStatus.Up && cluster.IsParticipant(member, directory))
                .Order(Member.AgeOrdering).Select(member => member.Address.ToString())
                .Select(address => directory.Nodes.FirstOrDefault(node => string.Equals(node.Address, address, StringComparison.Ordinal)))
                .FirstOrDefault(node => node is not { SharedSettings: "" });
            if (oldest is null)
                return;
            Context.Stop(Self);
            if (Differences(own, oldest).ToList() is not [_, ..] differences)
                return;

            var reason = $"{string.Join(' ', differences)} Every node of a cluster requires the same value.";
            Context.System.EventStream.Publish(new LifecycleInput.SettingsRefused(reason));
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(NodeDirectory directory, Config config)
    {
        var own = Describe(config);
        return Akka.Actor.Props.Create(() => new SharedSettingsCheck(directory, own)).WithDeploy(Deploy.Local);
    }

    /// <summary>The value for <see cref="NodeDescription.SharedSettings"/>.</summary>
    public static string Describe(Config config) => string.Join('\n', Paths.Select(path => $"{path}={config.Whole(path)}"));

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Check), new Check(), Interval);

    /// <summary>Lists the settings that differ. One that only one side reports comes from another version, and is ignored.</summary>
    internal static IEnumerable<string> Differences(string own, NodeDescription other) =>
        from mine in own.Split('\n').Select(line => line.Split('=', 2))
        from theirs in other.SharedSettings.Split('\n').Select(line => line.Split('=', 2))
        where string.Equals(mine[0], theirs[0], StringComparison.Ordinal) && !string.Equals(mine[^1], theirs[^1], StringComparison.Ordinal)
        select $"{mine[0]} is {mine[^1]} on this node, but {theirs[^1]} on {other.Name}.";

    private sealed record Check : INoSerializationVerificationNeeded;
}
