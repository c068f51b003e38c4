namespace ActorDist.Client;

/// <summary>Chooses the node and the time of each retry of one request. Times are counted from its first attempt.</summary>
internal sealed class RetrySchedule(Random random)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    private readonly Dictionary<Uri, (TimeSpan Due, TimeSpan Pause)> _failed = [];

    /// <summary>Records a failure. The node's backoff doubles each time and is added to its Retry-After.</summary>
    public void Failed(Uri node, TimeSpan now, TimeSpan? retryAfter)
    {
        var pause = !_failed.TryGetValue(node, out var last) ? FirstPause : last.Pause * 2 < LongestPause ? last.Pause * 2 : LongestPause;
        // The random part keeps clients that were rejected together from returning together.
        _failed[node] = (now + (retryAfter > TimeSpan.Zero ? retryAfter.Value : TimeSpan.Zero) + pause * (1 + random.NextDouble()) / 2, pause);
    }

    /// <summary>The first node that has not been tried, or else the one whose pause ends first.</summary>
    public (Uri Node, TimeSpan Due) Next(IEnumerable<Uri> nodes) =>
        nodes.Select(node => (Node: node, _failed.GetValueOrDefault(node).Due)).MinBy(each => each.Due);
}
