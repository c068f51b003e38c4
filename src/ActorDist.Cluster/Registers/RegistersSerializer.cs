using ActorDist.Cluster.Registers.Bootstrap;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Registers.Fairness;
using ActorDist.Cluster.Registers.HandingOver;
using ActorDist.Cluster.Registers.OldCopies;
using ActorDist.Cluster.Registers.Rejoining;
using ActorDist.Cluster.Registers.Reports;
using ActorDist.Cluster.Registers.Watching;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Serialization;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Bootstrap;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Google.Protobuf;

namespace ActorDist.Cluster.Registers;

/// <summary>The registers' messages, as <c>replicas.proto</c> and <c>reports.proto</c> describe them.</summary>
internal sealed class RegistersSerializer : ProtobufSerializer
{
    /// <summary>Created by Akka.</summary>
    public RegistersSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("rf", Schema.Frame.Parser, (ReplicaFrame m) => m.Frame, m => new ReplicaFrame(m));
        Bind("rp", Replicas.Schema.Piece.Parser, (ReplicaPiece m) => m.Piece, m => new ReplicaPiece(m));
        Bind("fa", Schema.Ask.Parser, BootstrapProtocol.Ask.Instance);
        Bind("fs", Schema.Standing.Parser, (BootstrapProtocol.Told m) => Encode(m.Standing), m => new BootstrapProtocol.Told(Decode(m)));
        Bind(
            "fj", Schema.Join.Parser, (BootstrapProtocol.Join m) => new Schema.Join { Cluster = m.Cluster },
            m => new BootstrapProtocol.Join(m.Cluster));
        Bind(
            "rw", Schema.Whereabouts.Parser,
            (Here m) => new Schema.Whereabouts
            {
                Standing = Encode(m.Report.Standing),
                IsMember = m.Report.IsMember,
                HasMajority = m.Report.HasMajority,
                Follows = m.Report.Follows is { } leader ? ReplicaWire.Encode(leader) : null,
                WantsAnswer = m.Report.WantsAnswer,
                MustReach = { m.Report.MustReach.Select(member => member.Text) },
                Uid = m.Uid,
                LowestDisk = m.Report.LowestDisk is { } lowest ? ReplicaWire.Encode(lowest) : null,
            },
            m => new Here(
                new Whereabouts(Decode(m.Standing), m.IsMember, m.HasMajority, m.Follows is { } leader ? ReplicaWire.Decode(leader) : null)
                {
                    WantsAnswer = m.WantsAnswer,
                    MustReach = m.MustReach.Select(member => new NodeAddress(member)).ToArray(),
                    LowestDisk = m.LowestDisk is { } lowest ? ReplicaWire.Decode(lowest) : null,
                },
                m.Uid));
        Bind("ra", Schema.AskReport.Parser, ReplicaProtocol.AskReport.Instance);
        Bind("rr", Schema.Report.Parser, Encode, Decode);
        Bind(
            "ri", Schema.Inspect.Parser, (ReplicaProtocol.Inspect m) => new Schema.Inspect { Key = m.Key.Text },
            m => new ReplicaProtocol.Inspect(new RegisterKey(m.Key)));
        Bind("rn", Schema.Inspection.Parser, Encode, Decode);
        Bind(
            "rl", Schema.ListKeys.Parser,
            (ReplicaProtocol.ListKeys m) => new Schema.ListKeys { Kind = m.Kind, After = m.After, Limit = m.Limit },
            m => new ReplicaProtocol.ListKeys(m.Kind, m.After, m.Limit));
        Bind("rk", Schema.Keys.Parser, Encode, Decode);
        Bind(
            "ho", Schema.HandOver.Parser, (HandOverProtocol.HandOver m) => new Schema.HandOver { Epoch = m.Epoch, Round = m.Round },
            m => new HandOverProtocol.HandOver(m.Epoch, m.Round));
        Bind("hs", Schema.Stores.Parser, Encode, Decode);
        Bind("dt", Schema.DiskMark.Parser, ReturnWire.Encode, ReturnWire.Decode);
        Bind("dc", Schema.Compare.Parser, ReturnWire.Encode, ReturnWire.Decode);
        Bind("dr", Schema.Compared.Parser, ReturnWire.Encode, ReturnWire.Decode);
        Bind("ws", Schema.Subscribe.Parser, WatchWire.Encode, WatchWire.Decode);
        Bind(
            "cl", Schema.Claim.Parser, (Claim m) => new Schema.Claim { Id = m.Id, Keys = { m.Keys.Select(key => key.Text) } },
            m => new Claim(m.Id, [.. m.Keys.Select(key => new RegisterKey(key))]));
    }

    /// <inheritdoc />
    public override int Identifier => 1703;

    private static Schema.Standing Encode(Standing standing)
    {
        var schema = new Schema.Standing
        {
            Name = standing.Self.Name,
            Id = ReplicaWire.Encode(standing.Self.Id),
            Configuration = ByteString.CopyFrom(ConfigurationEncoding.Encode(standing.Configuration)),
            IsFirstSeed = standing.IsFirstSeed,
        };
        if (standing.Cluster is { } cluster)
            schema.Cluster = cluster;
        return schema;
    }

    private static Standing Decode(Schema.Standing schema) => new(
        new Core.Consensus.Member(ReplicaWire.Decode(schema.Id), schema.Name),
        schema.HasCluster ? schema.Cluster : null,
        ConfigurationEncoding.Decode(schema.Configuration.Span))
    {
        IsFirstSeed = schema.IsFirstSeed,
    };

    private static Schema.Report Encode(ReplicaProtocol.Report report)
    {
        var content = report.Content;
        var schema = new Schema.Report
        {
            Node = content.Node,
            Replica = content.Replica,
            Cluster = content.Cluster,
            Epoch = content.Epoch,
            Configuration = content.Configuration,
            IsMember = content.IsMember,
            CopyDone = content.CopyDone,
            BusyRegisters = content.BusyRegisters,
        };
        if (content.Copied is { } copied)
            schema.Copied = copied;
        if (content.LastQuorumContact is { } contact)
            schema.LastQuorumContact = (long)contact.TotalMilliseconds;
        if (report.SpareBytes is { } spare)
            schema.SpareBytes = spare;
        return schema;
    }

    private static ReplicaProtocol.Report Decode(Schema.Report schema) => new(new ReplicaReport(
        schema.Node,
        schema.Replica,
        schema.Cluster,
        schema.Epoch,
        schema.Configuration,
        schema.IsMember,
        schema.HasCopied ? schema.Copied : null,
        schema.CopyDone,
        schema.BusyRegisters,
        schema.HasLastQuorumContact ? TimeSpan.FromMilliseconds(schema.LastQuorumContact) : null),
        schema.HasSpareBytes ? schema.SpareBytes : null);

    private static Schema.Inspection Encode(ReplicaProtocol.Inspection inspection)
    {
        var content = inspection.Content;
        var schema = new Schema.Inspection
        {
            Node = content.Node,
            Promised = content.Promised,
            Accepted = content.Accepted,
            Version = content.Version,
            Exists = content.Exists,
            Bytes = content.Bytes,
            Operations = content.Operations,
            Chosen = content.Chosen,
        };
        if (content.Round is { } round)
            schema.Round = round;
        return schema;
    }

    private static ReplicaProtocol.Inspection Decode(Schema.Inspection schema) => new(new RegisterInspection(
        schema.Node,
        schema.Promised,
        schema.Accepted,
        schema.Version,
        schema.Exists,
        schema.Bytes,
        schema.Operations,
        schema.Chosen,
        schema.HasRound ? schema.Round : null));

    private static Schema.Stores Encode(HandOverProtocol.Stores stores)
    {
        var schema = new Schema.Stores
        {
            Replica = ReplicaWire.Encode(stores.Replica),
            Epoch = stores.Epoch,
            FollowedEpoch = stores.Report.FollowedEpoch,
            Round = stores.Report.Round,
        };
        if (stores.Report.Owed is { } owed)
            schema.Owed = owed;
        return schema;
    }

    private static HandOverProtocol.Stores Decode(Schema.Stores schema) => new(
        ReplicaWire.Decode(schema.Replica),
        schema.Epoch,
        new StoreReport(schema.FollowedEpoch, schema.Round, schema.HasOwed ? schema.Owed : null));

    private static Schema.Keys Encode(ReplicaProtocol.Keys keys)
    {
        var schema = new Schema.Keys { Replica = ReplicaWire.Encode(keys.Replica), IsLast = keys.IsLast };
        schema.Names.AddRange(keys.Names);
        return schema;
    }

    private static ReplicaProtocol.Keys Decode(Schema.Keys schema) =>
        new(ReplicaWire.Decode(schema.Replica), [.. schema.Names], schema.IsLast);
}
