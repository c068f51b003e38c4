namespace ActorDist.Cluster.Transactions.Refs;

/// <summary>A transaction's read and pending write for one register.</summary>
internal sealed class RefCell
{
    private readonly List<Func<ReadOnlyMemory<byte>?, ReadOnlyMemory<byte>>> _commuted = [];

    /// <summary>The version that was read, or null if the register was not read.</summary>
    public long? Version { get; private set; }

    /// <summary>The current value, including the transaction's own writes. Null if absent.</summary>
    public ReadOnlyMemory<byte>? Content { get; private set; }

    /// <summary>Whether the commit requires the register to be unchanged.</summary>
    public bool IsEnsured { get; set; }

    /// <summary>Whether the transaction knows the value.</summary>
    public bool IsKnown => Version is not null || IsWritten;

    /// <summary>Whether it is to be written.</summary>
    public bool IsWritten { get; private set; }

    /// <summary>Whether the only pending changes are commutative functions, to be applied at commit time.</summary>
    public bool IsCommuted => !IsKnown && _commuted.Count > 0;

    /// <summary>Records a read, and applies any pending commutative functions to it.</summary>
    public void Read(TransactionResponse found)
    {
        Version = found.Version;
        Content = found.Found;
        if (_commuted.Count == 0)
            return;
        Write(Commuted(Content));
        _commuted.Clear();
    }

    /// <summary>Buffers a write.</summary>
    public void Write(ReadOnlyMemory<byte> content)
    {
        Content = content;
        IsWritten = true;
        _commuted.Clear();
    }

    /// <summary>Applies a function now if the value is known, otherwise at commit time.</summary>
    public void Commute(Func<ReadOnlyMemory<byte>?, ReadOnlyMemory<byte>> change)
    {
        if (IsKnown)
            Write(change(Content));
        else
            _commuted.Add(change);
    }

    /// <summary>Applies the pending functions to a value.</summary>
    public ReadOnlyMemory<byte> Commuted(ReadOnlyMemory<byte>? content) =>
        _commuted.Aggregate(content, (before, change) => change(before))!.Value;
}
