using ActorDist.Cluster.Serialization;
using ActorDist.Management.Overview.Gossip;
using ActorDist.Management.Problems;
using Akka.Actor;

namespace ActorDist.Management.Overview;

/// <summary>The overview's messages, as <c>overview.proto</c> describes them.</summary>
internal sealed class OverviewSerializer : ProtobufSerializer
{
    /// <summary>Called by Akka.</summary>
    public OverviewSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("oa", Schema.Ask.Parser, OverviewProtocol.Ask.Instance);
        Bind("or", Schema.NodeReport.Parser, (NodeReport m) => Encode(m), Decode);
        Bind("gq", Schema.GossipQuery.Parser, (GossipQuery m) => new Schema.GossipQuery { After = m.After }, m => new GossipQuery(m.After));
        Bind("gr", Schema.GossipReport.Parser, (GossipReport m) => GossipCodec.Encode(m), GossipCodec.Decode);
    }

    /// <inheritdoc />
    public override int Identifier => 1710;

    private static Schema.NodeReport Encode(NodeReport report)
    {
        var schema = new Schema.NodeReport
        {
            Node = report.Node,
            Address = report.Address,
            Status = report.Status,
            Incarnation = report.Incarnation,
            UptimeSeconds = report.UptimeSeconds,
            Leader = report.Leader,
            MemoryBytes = report.MemoryBytes,
            RequestsUnderWay = report.RequestsUnderWay,
            RequestsAnswered = report.RequestsAnswered,
            EventsRecorded = report.EventsRecorded,
            ReplicasEpoch = report.ReplicasEpoch,
        };
        schema.Replicas.AddRange(report.Replicas);
        schema.Regions.AddRange(report.Regions);
        schema.Singletons.AddRange(report.Singletons.Select(each => new Schema.SingletonReport { Path = each.Path, Running = each.IsRunning }));
        schema.Shards.AddRange(report.Shards.Select(
            shard => new Schema.ShardReport { Type = shard.Type, Shard = shard.Shard, Entities = shard.Entities }));
        if (report.Problems is { } problems)
            schema.Problems = new Schema.ProblemList { Problems = { problems.Select(EncodeProblem) } };
        schema.Problems?.Lost.AddRange(report.Lost.Select(lost => new Schema.LostCount { Type = lost.Type, Count = lost.Count }));
        foreach (var peer in report.Peers)
        {
            var row = new Schema.PeerReport
            {
                Node = peer.Node,
                Address = peer.Address,
                Status = peer.Status,
                Reachable = peer.IsReachable,
                Available = peer.IsAvailable,
            };
            if (peer.Phi is { } phi)
                row.Phi = phi;
            if (peer.SinceLastHeartbeatMs is { } since)
                row.SinceLastHeartbeatMs = since;
            schema.Peers.Add(row);
        }

        return schema;
    }

    private static NodeReport Decode(Schema.NodeReport report) => new(
        report.Node,
        report.Address,
        report.Status,
        report.Incarnation,
        report.UptimeSeconds,
        report.Leader,
        report.MemoryBytes,
        report.RequestsUnderWay,
        report.RequestsAnswered,
        report.EventsRecorded,
        report.ReplicasEpoch,
        [.. report.Replicas],
        [
            .. report.Peers.Select(peer => new PeerReport(
                peer.Node,
                peer.Address,
                peer.Status,
                peer.Reachable,
                peer.Available,
                peer.HasPhi ? peer.Phi : null,
                peer.HasSinceLastHeartbeatMs ? peer.SinceLastHeartbeatMs : null)),
        ],
        [.. report.Shards.Select(shard => new ShardReport(shard.Type, shard.Shard, shard.Entities))])
    {
        Regions = [.. report.Regions],
        Singletons = [.. report.Singletons.Select(each => new SingletonReport(each.Path, each.Running))],
        Problems = report.Problems?.Problems.Select(DecodeProblem).ToArray(),
        Lost = [.. report.Problems?.Lost.Select(lost => new LostCount(lost.Type, lost.Count)) ?? []],
    };

    private static Schema.Problem EncodeProblem(Problem problem) => new()
    {
        Check = problem.Check,
        Actor = problem.Actor,
        SinceUnixMs = problem.Since.ToUnixTimeMilliseconds(),
        Message = problem.Message,
        Remedy = problem.Remedy,
        Exception = problem.Exception ?? "",
    };

    private static Problem DecodeProblem(Schema.Problem problem) =>
        new(problem.Check, problem.Actor, DateTimeOffset.FromUnixTimeMilliseconds(problem.SinceUnixMs), problem.Message, problem.Remedy)
        {
            Exception = problem.Exception.Length == 0 ? null : problem.Exception,
        };
}
