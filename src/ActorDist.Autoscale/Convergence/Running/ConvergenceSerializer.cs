using ActorDist.Cluster.Serialization;
using Akka.Actor;
using static ActorDist.Autoscale.Convergence.Running.ConvergenceProtocol;

namespace ActorDist.Autoscale.Convergence.Running;

/// <summary>Serializes the messages defined in <c>convergence.proto</c>.</summary>
internal sealed class ConvergenceSerializer : ProtobufSerializer
{
    /// <summary>Creates the serializer. Called by Akka.</summary>
    public ConvergenceSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("wa", Schema.Wake.Parser, (Wake m) => new Schema.Wake { Group = m.Group }, s => new Wake(s.Group));
        Bind("dr", Schema.Drain.Parser, Drain.Instance);
    }

    /// <inheritdoc />
    public override int Identifier => 1711;
}
