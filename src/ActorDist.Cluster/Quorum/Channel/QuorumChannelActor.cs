using ActorDist.Cluster.Quorum.Actors;
using ActorDist.Cluster.Replicas;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Quorum.Channel;

/// <summary>Receives frames from other quorum replicas.</summary>
internal sealed class QuorumChannelActor : ReceiveActor
{
    /// <summary>The actor's name under /user. Peers address it by this name.</summary>
    public const string Name = "quorum-channel";

    private readonly FramePieces _pieces = new();
    private readonly ILoggingAdapter _log = Context.GetLogger();

    /// <summary>Created through <see cref="Props"/>.</summary>
    public QuorumChannelActor(QuorumActors actors)
    {
        Receive<QuorumFrame>(frame => Take(() => frame.Frame, actors));
        Receive<QuorumPiece>(piece => Take(() => _pieces.Take(piece.Piece, Schema.Frame.Parser), actors));
    }

    public static Props Props(QuorumActors actors) => Akka.Actor.Props.Create(() => new QuorumChannelActor(actors));

    private void Take(Func<Schema.Frame?> frame, QuorumActors actors)
    {
        try
        {
            if (frame() is { } whole)
                actors.Deliver([whole]);
        }
        catch (FormatException e)
        {
            _log.Warning("A frame of another quorum replica was dropped: {Error}", e.Message);
        }
    }
}
