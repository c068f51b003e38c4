using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Replicas.Streams;
using Akka.Event;
using Xunit;

namespace ActorDist.Cluster.Tests.Replicas;

public sealed class ReplicaStreamStatusTests
{
    private static readonly NodeDescription Peer = new("n2", "akka.ssl.tcp://actordist@node2.example:4053", "", "", "", "disk", 1);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Only_a_lasting_failure_to_a_reachable_peer_is_reported(bool isReachable)
    {
        var time = new ManualTime();
        using var status = new ReplicaStreamStatus(_ => isReachable, time, NoLogger.Instance);
        List<ReplicaStreamStatus.Entry> stores = [status.Add(Peer, "node2.example:4055"), status.Add(Peer, "node2.example:4055")];
        StreamFallback[] expected = isReachable ? [new("n2", "node2.example:4055", "refused")] : [];

        stores.ForEach(stream => status.Report(stream, "closed"));
        Assert.Empty(status.Fallbacks);

        time.Advance(ReplicaStreamStatus.Grace);
        stores.ForEach(stream => status.Report(stream, "refused"));
        Assert.Equal(expected, status.Fallbacks);

        status.Report(stores[0], error: null);
        Assert.Equal(expected, status.Fallbacks);

        status.Remove(stores[1]);
        Assert.Empty(status.Fallbacks);
    }
}
