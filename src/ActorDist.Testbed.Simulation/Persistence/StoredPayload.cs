using Akka.Actor;
using Akka.Serialization;

namespace ActorDist.Testbed.Simulation.Persistence;

/// <summary>An event or snapshot as a database keeps it, so that no object survives its node.</summary>
internal sealed record StoredPayload(byte[] Bytes, int Serializer, string Manifest)
{
    public static StoredPayload Of(object payload, ActorSystem system)
    {
        var serializer = system.Serialization.FindSerializerFor(payload);
        return new StoredPayload(system.Serialization.Serialize(payload), serializer.Identifier, Serialization.ManifestFor(serializer, payload));
    }

    public object Read(ActorSystem system) => system.Serialization.Deserialize([.. Bytes], Serializer, Manifest);
}
