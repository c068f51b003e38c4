using ActorDist.Client;
using Akka.Cluster.Sharding;
using Xunit;

namespace ActorDist.SystemTests.Clients;

public sealed class RequestShardTests
{
    [Fact]
    public void The_client_computes_the_same_shard_as_Akka()
    {
        var random = new Random(1);
        for (var shards = 1; shards <= 1000; shards++)
        {
            var id = random.GetString("aZ09-_/ é漢\uD83D\uDE00", random.Next(1, 200));
            Assert.Equal(HashCodeMessageExtractor.Create(shards, _ => id).ShardId(id, messageHint: null), $"{RequestShard.Of(id, shards)}");
        }
    }
}
