using System.Collections.Concurrent;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Registers.Channel;
using ActorDist.Cluster.Replicas;
using ActorDist.Cluster.Replicas.Schema;
using Akka.Actor;
using Google.Protobuf;
using Xunit;
using QuorumSchema = ActorDist.Cluster.Quorum.Schema;
using RegisterSchema = ActorDist.Cluster.Registers.Schema;

namespace ActorDist.Cluster.Tests.Replicas;

/// <summary>A crash loses the second half of one frame, and the reconnect loses the first half of the next.</summary>
public sealed class RestartedSenderSpec : IDisposable
{
    private readonly NodeDirectory _directory = new();
    private readonly ConcurrentQueue<Piece> _sent = new();
    private readonly ActorSystem _system = ActorSystem.Create("sender", $$"""
        akka { loglevel = OFF, actor.provider = cluster, coordinated-shutdown.run-by-actor-system-terminate = off }
        akka.remote.dot-netty.tcp { hostname = "127.0.0.1", port = 0 }
        {{TestProfile.NoResolver}}
        """);

    private Core.Consensus.ReplicaId Self => ReplicaNodes.IdOf(_directory.Nodes.Single());

    public void Dispose() => _system.Dispose();

    [Fact]
    public Task Halves_of_two_register_frames_are_not_joined() => AssertNotJoinedAsync(
        ReplicaChannelActor.Name, RegisterSchema.Frame.Parser,
        text => new AkkaReplicaChannel(_system, _directory).Send(Self, new() { Cluster = text, From = ReplicaWire.Encode(Self) }));

    [Fact]
    public Task Halves_of_two_quorum_frames_are_not_joined() => AssertNotJoinedAsync(
        QuorumChannelActor.Name, QuorumSchema.Frame.Parser,
        text => new AkkaQuorumChannel(_system, _directory).Send(Self, new() { Cluster = text, From = ReplicaWire.Encode(Self) }));

    private async Task AssertNotJoinedAsync<T>(string receiver, MessageParser<T> parser, Action<string> restartAndSend)
        where T : class, IMessage<T>
    {
        _system.ActorOf(Props.Create(() => new Recorder(_sent)), receiver);
        var address = Akka.Cluster.Cluster.Get(_system).SelfAddress;
        _system.ActorOf(NodeDirectory.Keeper.Props(_directory))
            .Tell(new NodeDescription("n1", $"{address}", "", "", "", $"{new Cluster.Storage.DiskId(1)}", 1));
        await Eventually.HoldsAsync(() => _directory.Nodes.Any());

        restartAndSend(new string('a', FramePieces.MessageLimit(_system)));
        restartAndSend(new string('b', FramePieces.MessageLimit(_system)));
        await Eventually.HoldsAsync(() => _sent.Count == 4);
        var pieces = _sent.ToArray();

        Assert.Null(Join(pieces[0], pieces[3]));
        Assert.NotNull(Join(pieces[2], pieces[3]));

        T? Join(Piece first, Piece second)
        {
            var frames = new FramePieces();
            return frames.Take(first, parser) ?? frames.Take(second, parser);
        }
    }

    private sealed class Recorder : ReceiveActor
    {
        public Recorder(ConcurrentQueue<Piece> sent)
        {
            Receive<ReplicaPiece>(message => sent.Enqueue(message.Piece));
            Receive<QuorumPiece>(message => sent.Enqueue(message.Piece));
        }
    }
}
