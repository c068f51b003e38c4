using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Configuration;
using Akka.Serialization;

namespace ActorDist.Cluster.Serialization;

/// <summary>
/// Replaces the Newtonsoft serializer (ID 1) and rejects everything. Akka's <c>allow-unregistered-types = off</c> covers only outgoing
/// messages, so a peer could otherwise make this node deserialize arbitrary JSON types.
/// </summary>
internal sealed class RefusingSerializer : Serializer
{
    /// <summary>Called by Akka if the serializer has no settings section.</summary>
    public RefusingSerializer(ExtendedActorSystem system)
        : base(system)
    {
    }

    /// <summary>Called by Akka with the json serializer's settings section from its reference configuration.</summary>
    public RefusingSerializer(ExtendedActorSystem system, Config config)
        : base(system)
    {
        _ = config;
    }

    /// <inheritdoc />
    public override int Identifier => 1;

    /// <inheritdoc />
    public override bool IncludeManifest => true;

    /// <inheritdoc />
    public override byte[] ToBinary(object obj) =>
        throw new SerializationException($"No serializer is bound for {obj.GetType()}; every message that leaves the node needs one.");

    /// <inheritdoc />
    public override object FromBinary(byte[] bytes, Type type) =>
        throw new SerializationException("A JSON payload was refused: only messages with a schema are accepted.");
}
