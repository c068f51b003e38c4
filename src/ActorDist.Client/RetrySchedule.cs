namespace ActorDist.Client;

/// <summary>The backoff of each node during one call. Times are counted from the call's first attempt.</summary>
internal sealed class RetrySchedule(Random random)
{
    public static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);
    public static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    private readonly Dictionary<Uri, (TimeSpan Due, TimeSpan Pause, int Count)> _failed = [];

    /// <summary>Records a failure. The node's backoff doubles each time and is added to its Retry-After.</summary>
    public void Failed(Uri node, TimeSpan now, TimeSpan? retryAfter)
    {
        var pause = FirstPause;
        if (_failed.TryGetValue(node, out var last))
            pause = last.Pause * 2;

        if (pause > LongestPause)
            pause = LongestPause;

        // The random part keeps clients that were rejected together from returning together.
        var due = now + pause * (1 + random.NextDouble()) / 2;
        if (retryAfter > TimeSpan.Zero)
            due += retryAfter.Value;

        _failed[node] = (due, pause, last.Count + 1);
    }

    public int FailuresOf(Uri node) => _failed.GetValueOrDefault(node).Count;

    /// <summary>When the node's pause ends. Zero if it has not failed.</summary>
    public TimeSpan DueAt(Uri node) => _failed.GetValueOrDefault(node).Due;

    /// <summary>The first node that has not been tried, or else the one whose pause ends first.</summary>
    public (Uri Node, TimeSpan Due) Next(IEnumerable<Uri> nodes) =>
        nodes.Select(node => (Node: node, Due: DueAt(node))).MinBy(each => each.Due);
}
