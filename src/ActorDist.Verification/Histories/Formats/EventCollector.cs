using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories.Formats;

/// <summary>Collects the events that a reader parses.</summary>
/// <param name="isCompact">Whether events share equal names and values, which otherwise take most of a long history's memory.</param>
/// <param name="progress">Called regularly with the number of events so far.</param>
internal sealed class EventCollector(bool isCompact = false, Action<int>? progress = null)
{
    private const int MostShared = 1 << 16;
    private const int EventsBetweenReports = 1 << 14;

    private readonly HashSet<string> _names = new(StringComparer.Ordinal);
    private readonly HashSet<JsonNode> _values = new(new PlainValues());

    public List<HistoryEvent> Events { get; } = [];

    public int Count => Events.Count;

    public void Add(HistoryEvent each)
    {
        Events.Add(isCompact
            ? each with { Function = Share(_names, each.Function)!, Key = Share(_names, each.Key), Value = Share(_values, each.Value) }
            : each);
        if (Count % EventsBetweenReports == 0)
            progress?.Invoke(Count);
    }

    private static T? Share<T>(HashSet<T> known, T? value)
        where T : class
    {
        if (value is null)
            return null;
        if (known.TryGetValue(value, out var same))
            return same;
        if (known.Count == MostShared)
            known.Clear();
        known.Add(value);
        return value;
    }

    /// <summary>Compares integers, strings and lists of them by content, and everything else by reference.</summary>
    private sealed class PlainValues : IEqualityComparer<JsonNode?>
    {
        public bool Equals(JsonNode? x, JsonNode? y) =>
            x is JsonArray first && y is JsonArray second ? first.SequenceEqual(second, this) : Scalar(x).Equals(Scalar(y));

        public int GetHashCode(JsonNode? obj)
        {
            if (obj is not JsonArray list)
                return Scalar(obj).GetHashCode();
            var hash = 0;
            for (var index = 0; index < list.Count; index++)
                hash = HashCode.Combine(hash, GetHashCode(list[index]));
            return hash;
        }

        private static (long? Integer, object? Other) Scalar(JsonNode? node) => node switch
        {
            JsonValue value when value.TryGetValue<long>(out var integer) => (integer, null),
            JsonValue value when value.TryGetValue<string>(out var text) => (null, text),
            _ => (null, node),
        };
    }
}
