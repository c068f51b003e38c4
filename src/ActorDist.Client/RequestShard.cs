namespace ActorDist.Client;

/// <summary>The shard of a request ID, without a dependency on Akka. A test compares it with the nodes' shard function.</summary>
internal static class RequestShard
{
    /// <summary>Cluster.Sharding hashes pairs of UTF-16 units with a draft of MurmurHash3, which no hashing library has.</summary>
    public static int Of(string requestId, int shards)
    {
        unchecked
        {
            var (hash, first, second) = (((uint)requestId.Length * 0x0331df49) ^ 0x971e137b, 0x95543787u, 0x2ad7eb25u);
            foreach (var pair in requestId.Chunk(2))
            {
                var block = pair.Aggregate(0u, (bits, unit) => (bits << 16) | unit);
                hash = (3 * (hash ^ (uint.RotateLeft(block * first, 11) * second))) + 0x52dce729;
                (first, second) = ((5 * first) + 0x7b7d159c, (5 * second) + 0x6bce6396);
            }

            hash = (hash ^ (hash >> 16)) * 0x85ebca6b;
            hash = (hash ^ (hash >> 13)) * 0xc2b2ae35;
            return Math.Abs((int)(hash ^ (hash >> 16)) % shards);
        }
    }
}
