using Akka.Actor;
using Akka.DistributedData.Serialization;
using Akka.Serialization;

namespace ActorDist.Cluster.Crdts.Merging;

/// <summary>Takes the place of Akka's serializer, and writes a <see cref="CorrectedState"/> as the state inside it.</summary>
internal sealed class CorrectedStateSerializer(ExtendedActorSystem actors) : SerializerWithStringManifest(actors)
{
    public const string Hocon =
        "akka.actor.serializers.akka-replicated-data = \"ActorDist.Cluster.Crdts.Merging.CorrectedStateSerializer, ActorDist.Cluster\"";

    private readonly ReplicatedDataSerializer _akka = new(actors);

    /// <summary>Akka's identifier. Its settings are not loaded yet when the actor system first asks for it.</summary>
    public override int Identifier => 11;

    public override byte[] ToBinary(object obj) => _akka.ToBinary(Unwrap(obj));

    public override object FromBinary(byte[] bytes, string manifest) => _akka.FromBinary(bytes, manifest);

    public override string Manifest(object o) => _akka.Manifest(Unwrap(o));

    private static object Unwrap(object value) => value is CorrectedState state ? CorrectedState.Unwrap(state) : value;
}
