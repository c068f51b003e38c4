using System.Globalization;
using System.Runtime.InteropServices;

namespace ActorDist.Verification.Workloads.Counters;

/// <summary>The possible values of a counter with unknown adds, stored as contiguous ranges.</summary>
/// <param name="certain">The sum of the acknowledged adds.</param>
internal sealed class ReachableSums(Int128 certain)
{
    private List<Range> _ranges = [new(certain, certain)];

    /// <summary>Includes an add with an unknown outcome.</summary>
    public void Perhaps(long amount)
    {
        var merged = new List<Range>();
        foreach (var range in _ranges.Concat(_ranges.Select(range => new Range(range.Least + amount, range.Most + amount))).OrderBy(range => range.Least))
        {
            if (merged.Count > 0 && range.Least <= merged[^1].Most + 1)
                merged[^1] = merged[^1] with { Most = Int128.Max(merged[^1].Most, range.Most) };
            else
                merged.Add(range);
        }

        _ranges = merged;
    }

    /// <summary>Whether the counter can have this value.</summary>
    public bool Contains(long sum) => _ranges.Exists(range => range.Least <= sum && sum <= range.Most);

    /// <inheritdoc/>
    public override string ToString()
    {
        const int MostShown = 5;
        var shown = string.Join(" or ", _ranges.Take(MostShown));
        return _ranges.Count <= MostShown ? shown : string.Create(CultureInfo.InvariantCulture, $"{shown} or one of {_ranges.Count - MostShown} more ranges");
    }

    [StructLayout(LayoutKind.Auto)]
    private readonly record struct Range(Int128 Least, Int128 Most)
    {
        public override string ToString() => Least == Most ? $"{Least}" : $"{Least} to {Most}";
    }
}
