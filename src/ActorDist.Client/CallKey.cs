namespace ActorDist.Client;

/// <summary>The idempotency key of one call.</summary>
internal sealed class CallKey : IDisposable
{
    public const string Header = "Idempotency-Key";

    private const string ProgressHeader = "Idempotency-Progress";

    private readonly GeneratedKeys _keys;
    private readonly TimeSpan _patience;
    private readonly Lane _lane;
    private int? _epoch;
    private string _text;
    private bool _wasSent;

    /// <summary>The call's number, if its key is an acknowledged one.</summary>
    private long? _number;

    public CallKey(GeneratedKeys keys, TimeSpan patience, Lane lane)
    {
        _keys = keys;
        _patience = patience;
        _lane = lane;
        _epoch = keys.EpochFor(patience);
        _text = Generate();
    }

    /// <summary>Returns the request of the next attempt.</summary>
    public Call AddTo(Call call)
    {
        var request = call.WithHeader(Header, _text);
        if (_wasSent && _number is not null)
            request = request.WithHeader(ProgressHeader, _keys.Calls.Progress());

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
    /// Takes a new key if the cluster has named another epoch or does not accept this form, because the key may have been rejected.
    /// That is safe only if no attempt can have succeeded.
    /// </summary>
    public bool TryReplace()
    {
        var current = _keys.EpochFor(_patience);
        var hasNewEpoch = current is not null && current != _epoch;
        var isUnsupported = _number is not null && !_keys.MayAcknowledge;
        if (!hasNewEpoch && !isUnsupported)
            return false;

        EndCall();
        _epoch = current;
        _text = Generate();
        return true;
    }

    /// <summary>Lets the next request acknowledge this call. The cluster may then drop its result.</summary>
    public void Dispose() => EndCall();

    private void EndCall()
    {
        if (_number is { } number)
            _keys.Calls.End(number);

        _number = null;
    }

    private string Generate()
    {
        // An open call holds back the acknowledgement of all later ones, so a long poll takes no number.
        if (_epoch is not { } epoch || !_keys.MayAcknowledge || _lane == Lane.LongPoll)
            return GeneratedKeys.Next(_epoch);

        var opened = _keys.Calls.Open(epoch);
        _number = opened.Number;
        return opened.Key;
    }
}
