using System.Globalization;
using ActorDist.Cluster.Commands;
using ActorDist.Management.Membership;
using Akka.Actor;

namespace ActorDist.Management.Overview.Palettes;

/// <summary>Periodically sends one row per node to a client, until it cancels or disconnects.</summary>
internal sealed class OverviewTail : ReceiveActor, IWithTimers
{
    private readonly IActorRef _client;
    private readonly TimeSpan _interval;

    public OverviewTail(IActorRef client, ClusterOverview overview, TimeSpan interval)
    {
        (_client, _interval) = (client, interval);
        Receive<Tick>(_ =>
        {
            var nodes = overview.Look();
            if (nodes.Count > 0)
                client.Tell(Response(nodes, overview.ShardCounts));
        });
        Receive<Terminated>(_ => Context.Stop(Self));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props Props(IActorRef client, ClusterOverview overview, TimeSpan interval) =>
        Akka.Actor.Props.Create(() => new OverviewTail(client, overview, interval)).WithDeploy(Deploy.Local);

    protected override void PreStart()
    {
        Context.Watch(_client);
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero, _interval);
    }

    private static CommandResponse Response(
        IReadOnlyList<(NodeReport Report, TimeSpan Age)> nodes, IReadOnlyDictionary<string, int> regions)
    {
        var rows = nodes.Select(node => new
        {
            node.Report.Node,
            node.Report.Status,
            AgeMs = Math.Round(node.Age.TotalMilliseconds),
            node.Report.UptimeSeconds,
            node.Report.MemoryBytes,
            node.Report.RequestsUnderWay,
            node.Report.RequestsAnswered,
            Shards = node.Report.Shards.Count(IsCounted),
            Entities = node.Report.Shards.Where(IsCounted).Sum(shard => shard.Entities),
            WorstPhi = node.Report.Peers.Max(peer => peer.Phi is { } phi ? Math.Min(phi, 99) : (double?)null),
            Unreachable = node.Report.Peers.Where(peer => !peer.IsReachable || !peer.IsAvailable).Select(peer => peer.Node),
        }).ToArray();
        var text = rows.Select(row => string.Create(
            CultureInfo.InvariantCulture,
            $"{row.Node} | {row.Status} | {row.RequestsUnderWay} under way | {row.RequestsAnswered} answered | {row.Shards} shards"
            + $" | {row.Entities} entities | worst phi {row.WorstPhi ?? 0:0.0} | {row.MemoryBytes / 1024 / 1024} MiB")
            + (row.Unreachable.Any() ? $" | cannot reach {string.Join(", ", row.Unreachable)}" : ""));
        return new CommandResponse(string.Join('\n', text), final: false, data: new
        {
            Time = DateTimeOffset.UtcNow,
            Nodes = rows,
            Members = Akka.Cluster.Cluster.Get(Context.System).State.Members.Select(MemberNames.Of),
            nodes.MaxBy(node => node.Report.ReplicasEpoch).Report.Replicas,
        });

        // Count only the declared regions, if there are any. An ActorDist node declares just its request region, so the count matches the
        // scripts and the dashboard.
        bool IsCounted(ShardReport shard) => regions.Count == 0 || regions.ContainsKey(shard.Type);
    }

    private sealed class Tick : INoSerializationVerificationNeeded
    {
        private Tick()
        {
        }

        public static Tick Instance { get; } = new();
    }
}
