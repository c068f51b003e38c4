using System.Globalization;
using System.Security.Cryptography;

namespace ActorDist.Client;

/// <summary>
/// Numbers the calls with acknowledged keys, and reports the lowest number that is still open. The cluster drops the results of all
/// calls below it. Numbers are microseconds on the cluster's key clock, so that a register can compare those of different clients.
/// </summary>
internal sealed class OpenCalls
{
    private const int ClientDigits = 16;

    private readonly string _client = RandomNumberGenerator.GetHexString(ClientDigits, lowercase: true);
    private readonly Lock _lock = new();
    private readonly SortedSet<long> _open = [];
    private long _lastTime;

    /// <summary>Opens a call, and returns its number and its key.</summary>
    public (long Number, string Key) Open(int epoch, long clock)
    {
        lock (_lock)
        {
            var number = NextTime(clock);
            _open.Add(number);
            return (number, string.Create(CultureInfo.InvariantCulture, $"actordist-auto.{epoch}.ack.{_client}.{number}.{_open.Min}"));
        }
    }

    /// <summary>The report for a retry of an open call. It shows that the retry is not a late copy of an acknowledged call.</summary>
    public string Progress(long clock)
    {
        lock (_lock)
            return string.Create(CultureInfo.InvariantCulture, $"{NextTime(clock)}.{_open.Min}");
    }

    /// <summary>Ends a call. No attempt of it may start afterwards.</summary>
    public void End(long number)
    {
        lock (_lock)
            _open.Remove(number);
    }

    /// <summary>Each report must have a later time than the one before, or a register could not tell which is newer.</summary>
    private long NextTime(long clock)
    {
        _lastTime = Math.Max(_lastTime + 1, clock);
        return _lastTime;
    }
}
