namespace ActorDist.Core.Transactions;

/// <summary>
/// Transaction isolation levels (Adya, "Weak Consistency", 1999), from strongest to cheapest. All but the last are atomic.
/// </summary>
public enum Isolation
{
    /// <summary>Transactions appear to run one at a time, in real-time order.</summary>
    StrictSerializable,

    /// <summary>Transactions appear to run one at a time. A read-only one may see a state up to a second old.</summary>
    Serializable,

    /// <summary>
    /// Like serializable, but reads of directories (<see cref="IsolationLevels.IsDirectory"/>) are not validated, which allows phantoms.
    /// </summary>
    RepeatableRead,

    /// <summary>Reads come from one snapshot. Only written registers are validated at commit, which allows write skew.</summary>
    Snapshot,

    /// <summary>Each read sees committed data, but not from one snapshot. Lost updates are possible.</summary>
    ReadCommitted,

    /// <summary>Reads may see uncommitted writes, which may later abort.</summary>
    ReadUncommitted,

    /// <summary>No transaction: the steps are plain operations, one after another.</summary>
    None,
}

/// <summary>The names and properties of the isolation levels.</summary>
public static class IsolationLevels
{
    private static readonly string[] Texts =
        ["strict-serializable", "serializable", "repeatable-read", "snapshot", "read-committed", "read-uncommitted", "none"];

    /// <summary>All names, the strongest first.</summary>
    public static IReadOnlyList<string> Names => Texts;

    /// <summary>A level's name.</summary>
    public static string Name(this Isolation level) => Texts[(int)level];

    /// <summary>Parses a name. It also accepts SQL's spelling, such as <c>READ COMMITTED</c>.</summary>
    /// <exception cref="FormatException">The name is unknown.</exception>
    public static Isolation Parse(string text)
    {
        const string Isolation = "isolation";
        var name = Letters(text);
        if (name.EndsWith(Isolation, StringComparison.Ordinal))
            name = name[..^Isolation.Length];
        var level = Array.FindIndex(Texts, each => string.Equals(Letters(each), name, StringComparison.Ordinal));
        if (level < 0)
            throw new FormatException($"isolation must be one of {string.Join(", ", Texts)}; it is '{text}'");
        return (Isolation)level;
    }

    /// <summary>
    /// Whether a register is a directory, whose name ends with a slash. There are no range reads, so creating a key under the prefix writes
    /// the directory and listing reads it. This makes the two conflict.
    /// </summary>
    public static bool IsDirectory(string name) => name.EndsWith('/');

    /// <summary>Whether a register that was only read must stay as it is until the transaction commits.</summary>
    public static bool Holds(this Isolation level, string name) =>
        level <= Isolation.Serializable || (level == Isolation.RepeatableRead && !IsDirectory(name));

    /// <summary>Whether all reads must come from one snapshot.</summary>
    public static bool ReadsOneMoment(this Isolation level) => level <= Isolation.Snapshot;

    /// <summary>Whether a read-only transaction may use a slightly stale snapshot.</summary>
    public static bool MayReadThePast(this Isolation level) => level is Isolation.Serializable or Isolation.RepeatableRead;

    /// <summary>Whether reads see uncommitted writes.</summary>
    public static bool SeesPlans(this Isolation level) => level == Isolation.ReadUncommitted;

    private static string Letters(string text) => string.Concat(text.Where(char.IsLetter)).ToLowerInvariant();
}
