namespace ActorDist.Core.Transactions;

/// <summary>
/// What a transaction may see of others (Adya, "Weak Consistency", 1999). Each level leaves a step out that the one above it takes, and saves what that
/// costs. All but the last are atomic.
/// </summary>
public enum Isolation
{
    /// <summary>As if one at a time, in the order of real time.</summary>
    StrictSerializable,

    /// <summary>As if one at a time; one that only reads may be answered as things stood up to a second ago.</summary>
    Serializable,

    /// <summary>The same, but for directories (<see cref="IsolationLevels.IsDirectory"/>) that it only read: names may come and go (phantoms).</summary>
    RepeatableRead,

    /// <summary>All reads are of one moment, and what is written has not changed since; what was only read may have (write skew).</summary>
    Snapshot,

    /// <summary>Each read is of something committed, at a moment of its own: what a client makes of it may undo another's change.</summary>
    ReadCommitted,

    /// <summary>Reads may also find what is not committed yet, and perhaps never will be.</summary>
    ReadUncommitted,

    /// <summary>No transaction: the steps are plain operations, one after another.</summary>
    None,
}

/// <summary>The levels' names, and what each does.</summary>
public static class IsolationLevels
{
    private static readonly string[] Texts =
        ["strict-serializable", "serializable", "repeatable-read", "snapshot", "read-committed", "read-uncommitted", "none"];

    /// <summary>All names, the strongest first.</summary>
    public static IReadOnlyList<string> Names => Texts;

    /// <summary>A level's name.</summary>
    public static string Name(this Isolation level) => Texts[(int)level];

    /// <summary>Reads a name, as SQL writes it too: <c>READ COMMITTED</c>.</summary>
    /// <exception cref="FormatException">It is none; the message lists them.</exception>
    public static Isolation Parse(string text)
    {
        const string Isolation = "isolation";
        var name = Letters(text);
        if (name.EndsWith(Isolation, StringComparison.Ordinal))
            name = name[..^Isolation.Length];
        var level = Array.FindIndex(Texts, each => string.Equals(Letters(each), name, StringComparison.Ordinal));
        return level >= 0
            ? (Isolation)level
            : throw new FormatException($"isolation must be one of {string.Join(", ", Texts)}; it is '{text}'");
    }

    /// <summary>
    /// Whether a register holds the names of others, by its own name, which ends with a slash. Registers have no ranges: who creates one under the prefix
    /// writes its name there, and who lists them reads it, so that the two meet.
    /// </summary>
    public static bool IsDirectory(string name) => name.EndsWith('/');

    /// <summary>Whether a register that was only read must stay as it is until the transaction commits.</summary>
    public static bool Holds(this Isolation level, string name) =>
        level <= Isolation.Serializable || level == Isolation.RepeatableRead && !IsDirectory(name);

    /// <summary>Whether all that is read must have stood at one moment.</summary>
    public static bool ReadsOneMoment(this Isolation level) => level <= Isolation.Snapshot;

    /// <summary>Whether one that only reads may be answered as things stood a while ago.</summary>
    public static bool MayReadThePast(this Isolation level) => level is Isolation.Serializable or Isolation.RepeatableRead;

    /// <summary>Whether a read finds what another transaction is about to write.</summary>
    public static bool SeesPlans(this Isolation level) => level == Isolation.ReadUncommitted;

    private static string Letters(string text) => string.Concat(text.Where(char.IsLetter)).ToLowerInvariant();
}
