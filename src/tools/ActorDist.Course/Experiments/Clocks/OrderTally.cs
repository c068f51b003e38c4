namespace ActorDist.Course.Experiments.Clocks;

/// <summary>Compares how vector clocks and wall clocks order pairs of writes with their true causal order.</summary>
internal sealed class OrderTally
{
    /// <summary>The column headers.</summary>
    public static readonly string[] Columns =
        ["phase", "clock", "causally related pairs", "ordered wrongly", "concurrent pairs", "given an order"];

    /// <summary>Pairs of which one happened before the other.</summary>
    public int Related { get; private set; }

    /// <summary>Pairs of which neither saw the other.</summary>
    public int Concurrent { get; private set; }

    /// <summary>Causally related pairs that the vector clocks reverse or treat as concurrent.</summary>
    public int WrongByVector { get; private set; }

    /// <summary>Concurrent pairs that the vector clocks order.</summary>
    public int OrderedByVector { get; private set; }

    /// <summary>Causally related pairs that the wall clocks reverse or tie.</summary>
    public int WrongByWall { get; private set; }

    /// <summary>Adds all pairs of one object's writes.</summary>
    public void Add(IReadOnlyList<CausalWrite> writes)
    {
        for (var later = 1; later < writes.Count; later++)
        {
            for (var earlier = 0; earlier < later; earlier++)
                Add(writes[earlier], writes[later], writes[later].Past.Contains(earlier));
        }
    }

    /// <summary>Formats the counts as table rows.</summary>
    public IEnumerable<IReadOnlyList<string>> Rows(string phase) =>
    [
        [phase, "vector", $"{Related}", $"{WrongByVector}", $"{Concurrent}", $"{OrderedByVector}"],
        [phase, "wall", $"{Related}", $"{WrongByWall}", $"{Concurrent}", $"{Concurrent}"],
    ];

    private void Add(CausalWrite earlier, CausalWrite later, bool isCause)
    {
        var (isBefore, isAfter) = (later.Clock.Contains(earlier.Dot), earlier.Clock.Contains(later.Dot));
        if (isCause)
        {
            Related++;
            WrongByVector += isBefore && !isAfter ? 0 : 1;
            WrongByWall += earlier.Stamp < later.Stamp ? 0 : 1;
        }
        else
        {
            Concurrent++;
            OrderedByVector += isBefore || isAfter ? 1 : 0;
        }
    }
}
