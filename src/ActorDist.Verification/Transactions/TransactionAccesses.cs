using ActorDist.Verification.Graphs;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// The reads and writes of some of a history's transactions, renumbered from 0. A read of a value from any other transaction is left out,
/// so a violation in the subset is a violation in the whole history.
/// </summary>
internal sealed class TransactionAccesses
{
    /// <param name="history">The history.</param>
    /// <param name="members">Transactions that happened, in ascending order.</param>
    public TransactionAccesses(TransactionHistory history, int[] members)
    {
        Reads = Array.ConvertAll(members, _ => new List<KeyRead>());
        Writes = Array.ConvertAll(members, _ => new List<KeyWrite>());
        TimeOrder = history.TimeOrderOf(members);
        var numbers = members.Index().ToDictionary(each => each.Item, each => each.Index);
        foreach (var versions in history.Orders)
            Add(versions, numbers);
    }

    public int Count => Reads.Length;

    public List<KeyRead>[] Reads { get; }

    public List<KeyWrite>[] Writes { get; }

    /// <summary>Process order and real-time order.</summary>
    public DirectedGraph TimeOrder { get; }

    /// <summary>Writes whose order the replies show.</summary>
    public List<(KeyWrite First, KeyWrite Second)> KnownOrder { get; } = [];

    private void Add(ObjectVersions versions, Dictionary<int, int> numbers)
    {
        var key = new AccessedKey();
        var writes = new Dictionary<int, KeyWrite>();
        KeyWrite? latest = null;
        foreach (var (place, version) in versions.Versions.Concat(versions.Unseen).Concat(versions.Anywhere).Index())
        {
            if (!numbers.TryGetValue(version.Writer, out var writer) || writes.ContainsKey(version.Writer))
                continue;
            var write = writes[version.Writer] = new KeyWrite(key, writer, version.Step);
            key.Writes.Add(write);
            Writes[writer].Add(write);
            if (latest is not null && place < versions.Versions.Count + versions.Unseen.Count)
                KnownOrder.Add((latest, write));
            if (place < versions.Versions.Count)
                latest = write;
        }

        var placed = versions.Reads.Select(read => new KeyRead(read.Reader, read.Step, read.Place == 0 ? null : versions.Versions[read.Place - 1].Writer));
        foreach (var (transaction, step, writer) in placed.Concat(versions.UnplacedReads))
        {
            KeyWrite? source = null;
            if (writer == transaction || !numbers.TryGetValue(transaction, out var reader) || (writer is { } known && !writes.TryGetValue(known, out source)))
                continue;
            var read = new KeyRead(reader, step, source?.Transaction);
            (source?.Reads ?? key.InitialReads).Add(read);
            Reads[reader].Add(read);
        }
    }
}

/// <summary>A key's writes, and the reads that found it unwritten.</summary>
internal sealed class AccessedKey
{
    public List<KeyWrite> Writes { get; } = [];

    public List<KeyRead> InitialReads { get; } = [];
}

/// <summary>A transaction's write to a key, and the reads that returned it.</summary>
internal sealed class KeyWrite(AccessedKey key, int transaction, int step)
{
    public AccessedKey Key => key;

    public int Transaction => transaction;

    public int Step => step;

    public List<KeyRead> Reads { get; } = [];
}

/// <summary>A read. Its writer is null if it found the key unwritten.</summary>
internal sealed record KeyRead(int Transaction, int Step, int? Writer);
