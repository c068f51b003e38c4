using ActorDist.Cluster.Quorum.Channel;
using ActorDist.Cluster.Quorum.Schema;
using ActorDist.Core.Consensus;

namespace ActorDist.Mutants.Quorum;

/// <summary>Broken: fallbacks never hand their hints off to the primary.</summary>
internal sealed class UndeliveredHints(IQuorumChannel own) : IQuorumChannel
{
    public void Send(ReplicaId to, Frame frame)
    {
        var left = frame.Clone();
        left.Messages.Clear();
        left.Messages.AddRange(frame.Messages.Where(message => message.KindCase != Message.KindOneofCase.HandOff));
        if (left.Messages.Count > 0)
            own.Send(to, left);
    }
}
