namespace ActorDist.Client;

/// <summary>The idempotency key of one call.</summary>
internal sealed class CallKey
{
    public const string Header = "Idempotency-Key";

    private readonly GeneratedKeys _keys;
    private readonly TimeSpan _patience;
    private int? _epoch;

    public CallKey(GeneratedKeys keys, TimeSpan patience)
    {
        _keys = keys;
        _patience = patience;
        _epoch = keys.EpochFor(patience);
        Text = GeneratedKeys.Next(_epoch);
    }

    public string Text { get; private set; }

    /// <summary>During a downgrade, an older node mistakes a retry with a short-lived key for a different request.</summary>
    public bool IsMisreadIn(Reply reply)
    {
        var isFromOlderNode = !reply.Headers.ContainsKey(GeneratedKeys.EpochHeader);
        return _epoch is not null && reply.Status == 422 && isFromOlderNode;
    }

    /// <summary>
    /// Takes a new key if the cluster has named another epoch, because this one may have been rejected as expired or over the limit.
    /// That is safe only if no attempt can have succeeded.
    /// </summary>
    public bool TryReplace()
    {
        var current = _keys.EpochFor(_patience);
        if (current is null || current == _epoch)
            return false;

        _epoch = current;
        Text = GeneratedKeys.Next(current);
        return true;
    }
}
