using System.Runtime.Serialization;
using ActorDist.Cluster.Serialization;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Crdts.CatchUp;

/// <summary>Serializes the <see cref="CatchUpProtocol"/> messages defined in <c>catch_up.proto</c>.</summary>
internal sealed class CatchUpSerializer : ProtobufSerializer
{
    /// <summary>Created by Akka.</summary>
    public CatchUpSerializer(ExtendedActorSystem system)
        : base(system)
    {
        Bind("ask", Schema.AskPage.Parser, (CatchUpProtocol.AskPage ask) => new Schema.AskPage { After = ask.After }, ask => new CatchUpProtocol.AskPage(ask.After));
        Bind("au", Schema.AskUse.Parser, CatchUpProtocol.AskUse.Instance);
        Bind(
            "use", Schema.Use.Parser, (CatchUpProtocol.Use use) => new Schema.Use { High = use.Disk.High, Low = use.Disk.Low, Milliseconds = use.Milliseconds },
            use => new CatchUpProtocol.Use(new ReplicaId(use.High, use.Low), use.Milliseconds));
        Bind("pg", Schema.Page.Parser, (CatchUpProtocol.Page page) => Encode(page), Decode);
    }

    /// <inheritdoc />
    public override int Identifier => 1721;

    private static Schema.Page Encode(CatchUpProtocol.Page page)
    {
        var schema = new Schema.Page { After = page.After, IsLast = page.IsLast };
        schema.Keys.AddRange(page.States.Select(state => state.Key));
        schema.Digests.AddRange(page.States.Select(state => state.Digest));
        return schema;
    }

    private static CatchUpProtocol.Page Decode(Schema.Page schema) => schema.Keys.Count == schema.Digests.Count && (schema.IsLast || schema.Keys.Count > 0)
        ? new CatchUpProtocol.Page(schema.After, [.. schema.Keys.Zip(schema.Digests, (key, digest) => new StoredState(key, digest))], schema.IsLast)
        : throw new SerializationException($"A malformed page of {schema.Keys.Count} keys and {schema.Digests.Count} digests, {(schema.IsLast ? "the last" : "not the last")}");
}
