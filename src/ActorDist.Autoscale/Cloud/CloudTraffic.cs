namespace ActorDist.Autoscale.Cloud;

/// <summary>Counts the calls of this node to the cloud.</summary>
internal sealed class CloudTraffic
{
    private long _calls;

    internal void Count() => Interlocked.Increment(ref _calls);
}
