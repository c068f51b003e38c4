using ActorDist.Cluster.Serialization;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>Serializes the frames of operation-based CRDTs, defined in <c>operations.proto</c>.</summary>
internal sealed class OperationSerializer : ProtobufSerializer
{
    /// <summary>Created by Akka.</summary>
    public OperationSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("f", Schema.Frame.Parser, (OperationFrame frame) => OperationCodec.Encode(frame), OperationCodec.Decode);
        Bind("fq", Schema.ForwardedRequest.Parser, (ForwardedRequests.Request request) => request.Body, body => new ForwardedRequests.Request(body));
        Bind("fr", Schema.ForwardedReply.Parser, (ForwardedRequests.Reply reply) => reply.Body, body => new ForwardedRequests.Reply(body));
    }

    /// <inheritdoc />
    public override int Identifier => 1720;
}
