namespace ActorDist.Client;

/// <summary>The idempotency key of one call.</summary>
internal sealed class CallKey : IDisposable
{
    public const string Header = "Idempotency-Key";

    private const string ProgressHeader = "Idempotency-Progress";

    /// <summary>On a slow link, a larger body could take so long that a register rejects every attempt as outdated.</summary>
    private const int MaxNumberedBytes = 16 * 1024;

    private readonly GeneratedKeys _keys;
    private readonly TimeSpan _patience;
    private int? _epoch;
    private string _text;
    private bool _wasSent;

    /// <summary>Set if the key is an acknowledged one.</summary>
    private OpenCalls? _calls;

    private long _number;

    public CallKey(GeneratedKeys keys, TimeSpan patience, Call call)
    {
        _keys = keys;
        _patience = patience;
        _epoch = keys.EpochFor(patience);

        // An open call holds back the acknowledgement of all later ones, so a long one takes no number.
        var mayTakeLong = call.Lane == Lane.LongPoll || call.Body?.Length > MaxNumberedBytes;
        _calls = _epoch is null || mayTakeLong ? null : keys.Calls;
        var opened = _calls?.Open(_epoch!.Value);
        _number = opened?.Number ?? 0;
        _text = opened?.Key ?? GeneratedKeys.Next(_epoch);
    }

    /// <summary>Returns the request of the next attempt.</summary>
    public Call AddTo(Call call)
    {
        var request = call.WithHeader(Header, _text);
        if (_wasSent && _calls is not null)
            request = request.WithHeader(ProgressHeader, _calls.Progress());

        _wasSent = true;
        return request;
    }

    /// <summary>During a downgrade, an older node mistakes a retry with a short-lived key for a different request.</summary>
    public bool IsMisreadIn(Reply reply)
    {
        var isFromOlderNode = !reply.Headers.ContainsKey(GeneratedKeys.EpochHeader);
        return _epoch is not null && reply.Status == 422 && isFromOlderNode;
    }

    /// <summary>
    /// Takes a new key without a number if this one may have been rejected: for its epoch, its form or its time.
    /// That is safe only if no attempt can have succeeded.
    /// </summary>
    public bool TryReplace()
    {
        var current = _keys.EpochFor(_patience);
        var hasNewEpoch = current is not null && current != _epoch;
        var hasUnusableNumber = _calls is not null && _calls != _keys.Calls;
        if (!hasNewEpoch && !hasUnusableNumber)
            return false;

        EndCall();
        _epoch = current;
        _text = GeneratedKeys.Next(current);
        return true;
    }

    /// <summary>Lets the next request acknowledge this call. The cluster may then drop its result.</summary>
    public void Dispose() => EndCall();

    private void EndCall()
    {
        _calls?.End(_number);
        _calls = null;
    }
}
