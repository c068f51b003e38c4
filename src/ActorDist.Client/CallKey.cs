using System.Diagnostics;

namespace ActorDist.Client;

/// <summary>
/// The idempotency key of one call. It never changes: even after "failed", a copy that a proxy has made may have taken effect.
/// </summary>
internal sealed class CallKey : IDisposable
{
    public const string Header = "Idempotency-Key";

    private const string ProgressHeader = "Idempotency-Progress";

    /// <summary>On a slow link, a larger body could take so long that a register rejects every attempt as outdated.</summary>
    private const int MaxNumberedBytes = 16 * 1024;

    /// <summary>Half of the time for which a cluster keeps a key without an epoch.</summary>
    private static readonly TimeSpan OrdinaryLife = TimeSpan.FromHours(12);

    private readonly long _created = Stopwatch.GetTimestamp();
    private readonly GeneratedKeys _keys;
    private readonly int? _epoch;
    private readonly string _text;

    /// <summary>Set if the key is an acknowledged one.</summary>
    private readonly OpenCalls? _calls;

    private readonly long _number;
    private bool _wasSent;
    private bool _staysOpen;

    public CallKey(GeneratedKeys keys, TimeSpan patience, Call call)
    {
        _keys = keys;
        _epoch = keys.EpochFor(patience);

        // An open call holds back the acknowledgement of all later ones, so a long one takes no number.
        var mayTakeLong = call.Lane == Lane.LongPoll || call.Body?.Length > MaxNumberedBytes;
        _calls = _epoch is null || mayTakeLong ? null : keys.Calls;
        var opened = _calls?.Open(_epoch!.Value, keys.Clock);
        _number = opened?.Number ?? 0;
        _text = opened?.Key ?? GeneratedKeys.Next(_epoch);
    }

    /// <summary>Whether the cluster could soon take this key for a new one. With an epoch, it rejects an expired key instead.</summary>
    public bool MayBeForgotten => _epoch is null && Stopwatch.GetElapsedTime(_created) > OrdinaryLife;

    /// <summary>Returns the request of the next attempt.</summary>
    /// <param name="call">The call.</param>
    /// <param name="clock">The cluster's key clock.</param>
    public Call AddTo(Call call, long clock)
    {
        var request = call.WithHeader(Header, _text);
        if (_wasSent && _calls is not null)
            request = request.WithHeader(ProgressHeader, _calls.Progress(clock));

        _wasSent = true;
        return request;
    }

    /// <summary>Whether the reply shows that the cluster does not accept this key's epoch, for example after a restore.</summary>
    public bool IsExpiredIn(Reply reply) =>
        _epoch is { } epoch && GeneratedKeys.EpochIn(reply) is { } current && !GeneratedKeys.IsAccepted(epoch, current);

    /// <summary>Never acknowledges this call, so that the cluster keeps its result until the key expires.</summary>
    public void KeepOpen()
    {
        _staysOpen = true;
        if (_calls is not null)
            _keys.Retire(_calls);
    }

    /// <summary>Lets the next request acknowledge this call. The cluster may then drop its result.</summary>
    public void Dispose()
    {
        if (!_staysOpen)
            _calls?.End(_number);
    }
}
