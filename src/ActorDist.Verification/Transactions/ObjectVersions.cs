using System.Runtime.InteropServices;

namespace ActorDist.Verification.Transactions;

/// <summary>
/// What a history tells of one object: its versions in the order in which they were installed, and who saw which. Writes that certainly
/// failed are left out.
/// </summary>
/// <param name="key">The object.</param>
internal sealed class ObjectVersions(string key)
{
    /// <summary>The object.</summary>
    public string Key => key;

    /// <summary>The versions, the first after nothing. A list has one for each element.</summary>
    public List<Version> Versions { get; } = [];

    /// <summary>Writes that certainly happened and that nobody saw: all of them after <see cref="Versions"/>, in an order that nobody knows.</summary>
    public List<Version> Unseen { get; } = [];

    /// <summary>Writes that certainly happened, nobody knows when: after nothing is all that can be said.</summary>
    public List<Version> Anywhere { get; } = [];

    /// <summary>What was seen, without what the reader had written itself.</summary>
    public List<Observation> Reads { get; } = [];

    /// <summary>A transaction whose read shows the order; null where none does.</summary>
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

    /// <summary>All that a read certainly missed which saw the first versions.</summary>
    public IEnumerable<Version> Missed(int place) => Versions.Skip(place).Concat(Unseen).Concat(place == 0 ? Anywhere : []);

    /// <summary>Of <see cref="Missed"/> what nothing else stands before.</summary>
    private IEnumerable<Version> Next(int place) =>
        (place < Versions.Count ? [Versions[place]] : Unseen).Concat(place == 0 ? Anywhere : []);

    /// <summary>Two transactions that saw the same version and both wrote: the later did not see the earlier.</summary>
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

    /// <summary>One version.</summary>
    /// <param name="Value">What was written; the element that was appended.</param>
    /// <param name="Writer">The transaction.</param>
    /// <param name="Step">Its step, from 0.</param>
    [StructLayout(LayoutKind.Auto)]
    internal readonly record struct Version(long Value, int Writer, int Step);

    /// <summary>One read.</summary>
    /// <param name="Reader">The transaction.</param>
    /// <param name="Step">Its step, from 0.</param>
    /// <param name="Place">How many versions had been installed in what it saw: 0 is nothing.</param>
    [StructLayout(LayoutKind.Auto)]
    internal readonly record struct Observation(int Reader, int Step, int Place);
}
