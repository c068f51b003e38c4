using System.Runtime.InteropServices;

namespace ActorDist.Verification.Transactions;

/// <summary>One object's inferred version order and the reads of each version. Failed writes are excluded.</summary>
/// <param name="key">The object.</param>
internal sealed class ObjectVersions(string key)
{
    /// <summary>The object.</summary>
    public string Key => key;

    /// <summary>The versions in order, excluding the initial state. A list has one per element.</summary>
    public List<Version> Versions { get; } = [];

    /// <summary>Committed writes that were never read. They follow <see cref="Versions"/> in an unknown order.</summary>
    public List<Version> Unseen { get; } = [];

    /// <summary>Committed writes that are known only to follow the initial state.</summary>
    public List<Version> Anywhere { get; } = [];

    /// <summary>The reads, excluding each reader's own writes.</summary>
    public List<Observation> Reads { get; } = [];

    /// <summary>A transaction whose read shows the order; null if none does.</summary>
    public int? Observer { get; init; }

    /// <summary>Reads that returned one of <see cref="Anywhere"/>.</summary>
    public List<KeyRead> UnplacedReads { get; } = [];

    /// <summary>Adya's three dependencies between the transactions that wrote and read the object.</summary>
    public void AddDependencies(TransactionHistory history)
    {
        for (var place = 1; place < Versions.Count; place++)
            Overwrite(Versions[place - 1], Versions[place]);
        if (Versions.Count > 0)
        {
            foreach (var version in Unseen)
                Overwrite(Versions[^1], version);
        }

        foreach (var read in Reads)
        {
            if (read.Place > 0)
            {
                var seen = Versions[read.Place - 1];
                history.Add(seen.Writer, read.Reader, Dependency.WriteRead, new Dependency.Evidence(key, null, seen.Value, read.Reader));
            }

            foreach (var missed in Next(read.Place))
                history.Add(read.Reader, missed.Writer, Dependency.ReadWrite, new Dependency.Evidence(key, null, missed.Value, read.Reader));
        }

        FindLostUpdate(history);

        void Overwrite(Version before, Version after) => history.Add(
            before.Writer, after.Writer, Dependency.WriteWrite, new Dependency.Evidence(key, before.Value, after.Value, Observer));
    }

    /// <summary>The versions that are certainly newer than the one at this position.</summary>
    public IEnumerable<Version> Missed(int place) => Versions.Skip(place).Concat(Unseen).Concat(place == 0 ? Anywhere : []);

    /// <summary>The members of <see cref="Missed"/> that may be the immediate successor.</summary>
    private IEnumerable<Version> Next(int place) =>
        (place < Versions.Count ? [Versions[place]] : Unseen).Concat(place == 0 ? Anywhere : []);

    /// <summary>Reports a lost update if two transactions read the same version and both wrote the object.</summary>
    private void FindLostUpdate(TransactionHistory history)
    {
        var writers = Versions.Concat(Unseen).Select(version => version.Writer).ToHashSet();
        var same = Reads
            .Where(read => writers.Contains(read.Reader))
            .GroupBy(read => read.Place)
            .Select(group => group.Select(read => read.Reader).Distinct().ToArray())
            .FirstOrDefault(group => group.Length > 1);
        if (same is not null)
            history.Note("lost-update", same, $"{same.Length} transactions wrote to {key} after seeing the same version of it");
    }

    /// <summary>A written or appended value, with its transaction and 0-based step.</summary>
    [StructLayout(LayoutKind.Auto)]
    internal readonly record struct Version(long Value, int Writer, int Step);

    /// <summary>One read.</summary>
    /// <param name="Reader">The transaction.</param>
    /// <param name="Step">Its step, from 0.</param>
    /// <param name="Place">The 1-based position of the version read, or 0 for the initial state.</param>
    [StructLayout(LayoutKind.Auto)]
    internal readonly record struct Observation(int Reader, int Step, int Place);
}
