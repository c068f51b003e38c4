using System.Runtime.Serialization;
using System.Text.Json;
using Akka.Actor;
using Akka.Serialization;

namespace Carts;

/// <summary>Serializes messages, events and snapshots as JSON.</summary>
public sealed class CartSerializer(ExtendedActorSystem system, Mistake mistake) : SerializerWithStringManifest(system)
{
    private static readonly Type[] Types = [typeof(AddItem), typeof(GetCart), typeof(ItemAdded), typeof(CartContents)];

    public override int Identifier => 1001;

    public override string Manifest(object o) => o.GetType().Name;

    public override byte[] ToBinary(object obj) => JsonSerializer.SerializeToUtf8Bytes(obj, JsonSerializerOptions.Web);

    public override object FromBinary(byte[] bytes, string manifest)
    {
        var type = Array.Find(Types, each => each.Name == manifest) ?? throw new SerializationException($"Unknown message '{manifest}'.");

        // The default options are case-sensitive, so they silently skip the "item" that the web options wrote.
        var isBroken = mistake == Mistake.BrokenSerializer && type == typeof(ItemAdded);
        return JsonSerializer.Deserialize(bytes, type, isBroken ? JsonSerializerOptions.Default : JsonSerializerOptions.Web)!;
    }
}
