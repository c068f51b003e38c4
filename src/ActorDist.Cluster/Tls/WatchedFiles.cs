namespace ActorDist.Cluster.Tls;

/// <summary>
/// What is made of some files, made again within seconds of a change. Files that are half written or wrong change nothing until they are
/// whole; <see cref="Fault"/> then says why.
/// </summary>
/// <typeparam name="T">What is made.</typeparam>
public sealed class WatchedFiles<T>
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

    /// <summary>Reads the files for the first time; what that throws is the caller's.</summary>
    /// <param name="paths">The files.</param>
    /// <param name="read">Makes the value of their contents, in the same order.</param>
    /// <param name="explain">One sentence for what keeps files from being used; null for exceptions that are no fault of theirs.</param>
    /// <param name="time">For how often the files are looked at.</param>
    public WatchedFiles(string[] paths, Func<byte[][], T> read, Func<Exception, string?> explain, TimeProvider time)
    {
        (_paths, _read, _explain, _time, _lookedAt) = (paths, read, explain, time, time.GetTimestamp());
        _content = ReadAll();
        _value = read(_content);
    }

    /// <summary>Why the files that are there cannot be used, while an older value is; null where all is well.</summary>
    public string? Fault { get; private set; }

    /// <summary>The number of consecutive reloads that failed. Reloads are at least 5 s apart.</summary>
    public int Failures { get; private set; }

    /// <summary>What the files say at the moment.</summary>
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
