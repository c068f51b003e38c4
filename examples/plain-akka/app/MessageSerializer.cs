using System.Runtime.Serialization;
using System.Text.Json;
using Akka.Actor;
using Akka.Serialization;

namespace PlainAkka;

/// <summary>Serializes the messages that cross the network as JSON.</summary>
public sealed class MessageSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    public static readonly Type[] Types = [typeof(ScaleUp), typeof(Scaled), typeof(Unknown), typeof(Load), typeof(Store), typeof(Siblings)];

    public override int Identifier => 1001;

    public override string Manifest(object o) => o.GetType().Name;

    public override byte[] ToBinary(object obj) => JsonSerializer.SerializeToUtf8Bytes(obj);

    public override object FromBinary(byte[] bytes, string manifest) => JsonSerializer.Deserialize(
        bytes, Array.Find(Types, type => type.Name == manifest) ?? throw new SerializationException($"Unknown message '{manifest}'."))!;
}
