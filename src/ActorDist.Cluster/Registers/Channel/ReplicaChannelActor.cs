using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Registers.Channel;

/// <summary>Receives frames from other replicas.</summary>
internal sealed class ReplicaChannelActor : ReceiveActor
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "replica-channel";

    /// <summary>Created through <see cref="Props"/>.</summary>
    public ReplicaChannelActor(ReplicaEngine engine)
    {
        var log = Context.GetLogger();
        var pieces = new FramePieces();
        Receive<ReplicaFrame>(frame => Take(() => frame.Frame));
        Receive<ReplicaPiece>(piece => Take(() => pieces.Take(piece.Piece, Schema.Frame.Parser)));

        void Take(Func<Schema.Frame?> frame)
        {
            try
            {
                if (frame() is { } whole)
                    engine.Post(ReceivedFrame.Decode(whole));
            }
            catch (FormatException e)
            {
                log.Warning("A frame of another replica was dropped: {Error}", e.Message);
            }
        }
    }

    public static Props Props(ReplicaEngine engine) => Akka.Actor.Props.Create(() => new ReplicaChannelActor(engine));
}
