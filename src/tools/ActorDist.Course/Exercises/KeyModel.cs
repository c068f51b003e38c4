namespace ActorDist.Course.Exercises;

/// <summary>
/// What a read of one key may return, given the writes before it. Each write has its own value. The model knows what each client had
/// read, so it needs no clocks and does not trust the program's.
/// </summary>
internal sealed class KeyModel
{
    private readonly OrderedDictionary<string, Written> _writes = new(StringComparer.Ordinal);

    public static string Show(IReadOnlyList<string> values) => values.Count == 0 ? "nothing" : string.Join(" and ", values);

    /// <param name="value">The new value.</param>
    /// <param name="read">The values that its client had read.</param>
    /// <param name="isAcknowledged">If false, the write may take effect at any later time, or never.</param>
    public void Write(string value, IReadOnlyList<string> read, bool isAcknowledged)
    {
        var replaced = read.Concat(read.SelectMany(each => _writes[each].Replaced));
        _writes.Add(value, new Written([.. replaced], isAcknowledged));
    }

    /// <summary>Why a read cannot return these values, or null if it can.</summary>
    public string? Check(IReadOnlyList<string> values)
    {
        var returned = $"The read returned {Show(values)}";
        if (values.FirstOrDefault(value => !_writes.ContainsKey(value)) is { } invented)
            return $"{returned}, but no client wrote {invented}.";
        if (values.Distinct(StringComparer.Ordinal).Count() < values.Count)
            return $"{returned}, but each value was written only once.";
        foreach (var (value, write) in _writes.Reverse())
        {
            var isReturned = values.Contains(value, StringComparer.Ordinal);
            var isReplaced = values.Any(each => _writes[each].Replaced.Contains(value));
            if (write.IsAcknowledged && !isReturned && !isReplaced)
                return $"{returned}. It lacks {value}, which was acknowledged and which no returned write had seen.";
            if ((write.IsAcknowledged || isReturned) && values.FirstOrDefault(write.Replaced.Contains) is { } old)
                return $"{returned}, but {value} has replaced {old}.";
        }

        return null;
    }

    private sealed record Written(HashSet<string> Replaced, bool IsAcknowledged);
}
