using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Storing;
using Google.Protobuf;

namespace ActorDist.Cluster.Quorum.Storing;

/// <summary>The stored form of a <see cref="CopyLayout"/>.</summary>
internal static class CopyLayoutEncoding
{
    public static byte[] Encode(CopyLayout layout)
    {
        var stored = new Schema.StoredLayout { DefaultN = layout.DefaultN };
        foreach (var member in layout.Ring.Members)
            stored.Replicas.Add(member.Name, ReplicaWire.Encode(member.Id));

        foreach (var bucket in layout.BucketN)
            stored.BucketN.Add(bucket.Key, bucket.Value);

        return stored.ToByteArray();
    }

    /// <exception cref="InvalidProtocolBufferException">The bytes are not a layout.</exception>
    public static CopyLayout Decode(byte[] encoded)
    {
        var stored = Schema.StoredLayout.Parser.ParseFrom(encoded);
        var members = stored.Replicas.Select(replica => new Member(ReplicaWire.Decode(replica.Value), replica.Key));
        return new CopyLayout(new ReplicaRing(members), stored.DefaultN, stored.BucketN);
    }
}
