using System.Runtime.Serialization;
using Akka.Actor;
using Akka.Serialization;

namespace ActorDist.SqlPeer;

/// <summary>A binary format for the messages and the event. Akka's default, JSON with type names, would slow this baseline down.</summary>
internal sealed class MessageSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    public static readonly Type[] Types = [typeof(Scale), typeof(GetSize), typeof(GroupSize), typeof(Scaled)];

    public override int Identifier => 1001;

    public override string Manifest(object o) => o.GetType().Name;

    public override byte[] ToBinary(object obj)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        switch (obj)
        {
            case Scale scale:
                writer.Write(scale.Group);
                writer.Write(scale.RequestId);
                writer.Write(scale.Change);
                break;
            case GetSize get:
                writer.Write(get.Group);
                break;
            case GroupSize size:
                writer.Write(size.Servers);
                break;
            case Scaled scaled:
                writer.Write(scaled.RequestId);
                writer.Write(scaled.Change);
                break;
            default:
                throw new SerializationException($"Unknown message '{Manifest(obj)}'.");
        }

        return bytes.ToArray();
    }

    public override object FromBinary(byte[] bytes, string manifest)
    {
        using var reader = new BinaryReader(new MemoryStream(bytes));
        return manifest switch
        {
            nameof(Scale) => new Scale(reader.ReadString(), reader.ReadString(), reader.ReadInt32()),
            nameof(GetSize) => new GetSize(reader.ReadString()),
            nameof(GroupSize) => new GroupSize(reader.ReadInt32()),
            nameof(Scaled) => new Scaled(reader.ReadString(), reader.ReadInt32()),
            _ => throw new SerializationException($"Unknown message '{manifest}'."),
        };
    }
}
