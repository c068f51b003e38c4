namespace ActorDist.Management.Problems;

/// <summary>Numbers by label, for a metric. A label is never forgotten, so their number is limited. It is thread-safe.</summary>
internal sealed class BoundedTally
{
    public const int MaxLabels = 100;

    /// <summary>Stands for all labels beyond the limit. It gives a metric a series before its first event.</summary>
    public const string Other = "other";

    private readonly Lock _lock = new();
    private readonly Dictionary<string, long> _values = new(StringComparer.Ordinal) { [Other] = 0 };

    public void Increment(string label)
    {
        lock (_lock)
            _values[Admit(label)]++;
    }

    /// <summary>Sets each label to the combination of its new values, and all others to 0.</summary>
    public void Replace(IEnumerable<KeyValuePair<string, long>> values, Func<long, long, long> combine)
    {
        lock (_lock)
        {
            foreach (var label in _values.Keys.ToList())
                _values[label] = 0;
            foreach (var (name, value) in values)
            {
                var label = Admit(name);
                _values[label] = combine(_values[label], value);
            }
        }
    }

    public KeyValuePair<string, long>[] Read()
    {
        lock (_lock)
            return [.. _values];
    }

    private string Admit(string label)
    {
        if (_values.Count <= MaxLabels)
            _values.TryAdd(label, 0);
        return _values.ContainsKey(label) ? label : Other;
    }
}
