namespace ActorDist.Cluster.Tls;

/// <summary>
/// A value loaded from files, and reloaded within seconds when they change. If a file is incomplete or invalid, the previous value stays in
/// use and <see cref="Fault"/> gives the reason.
/// </summary>
internal sealed class WatchedFiles<T>
{
    private static readonly TimeSpan Freshness = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private readonly string[] _paths;
    private readonly Func<byte[][], T> _read;
    private readonly Func<Exception, string?> _explain;
    private readonly TimeProvider _time;
    private byte[][] _content;
    private long _lookedAt;
    private T _value;

    /// <summary>Loads the files. Errors in this first load are thrown to the caller.</summary>
    /// <param name="paths">The files.</param>
    /// <param name="read">Builds the value from their contents, in the same order.</param>
    /// <param name="explain">Returns the message for an exception caused by the files, or null for any other.</param>
    /// <param name="time">The clock for the reload interval.</param>
    public WatchedFiles(string[] paths, Func<byte[][], T> read, Func<Exception, string?> explain, TimeProvider time)
    {
        (_paths, _read, _explain, _time, _lookedAt) = (paths, read, explain, time, time.GetTimestamp());
        _content = ReadAll();
        _value = read(_content);
    }

    /// <summary>The error from the last reload, or null. The previous value stays in use after an error.</summary>
    public string? Fault { get; private set; }

    /// <summary>The number of consecutive reloads that failed. Reloads are at least 5 s apart.</summary>
    public int Failures { get; private set; }

    /// <summary>The current value. Reading it checks the files at most every 5 s.</summary>
    public T Value
    {
        get
        {
            lock (_gate)
            {
                if (_time.GetElapsedTime(_lookedAt) >= Freshness)
                {
                    _lookedAt = _time.GetTimestamp();
                    Refresh();
                }

                return _value;
            }
        }
    }

    private void Refresh()
    {
        try
        {
            var content = ReadAll();
            if (!content.Zip(_content).All(pair => pair.First.AsSpan().SequenceEqual(pair.Second)))
                (_value, _content) = (_read(content), content);
            (Fault, Failures) = (null, 0);
        }
        catch (Exception e) when (_explain(e) is not null)
        {
            (Fault, Failures) = (_explain(e), Failures + 1);
        }
    }

    private byte[][] ReadAll() => [.. _paths.Select(File.ReadAllBytes)];
}
