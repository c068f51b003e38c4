using System.Collections;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories;

/// <summary>
/// Supports histories from <c>jepsen.independent</c>, in which every value is <c>[key value]</c> and each key is checked separately.
/// </summary>
internal static class IndependentHistories
{
    /// <summary>
    /// Moves each key from the value to <see cref="HistoryEvent.Key"/> and drops nemesis events. Returns null if the history is not in this
    /// format.
    /// </summary>
    /// <exception cref="FormatException">An ok completion lacks its invocation's key.</exception>
    public static IReadOnlyList<HistoryEvent>? TryUnwrap(IReadOnlyList<HistoryEvent> events)
    {
        ArgumentNullException.ThrowIfNull(events);
        var clients = events.Where(each => each.Process != HistoryEvent.Nemesis);
        if (!clients.Where(each => each.Type == EventType.Invoke).Select(HasKey).DefaultIfEmpty(false).All(hasKey => hasKey))
            return null;
        var keyOf = new Dictionary<int, string>();
        var names = new Dictionary<long, string>();
        return new Unwrapped(clients.ToList().ConvertAll(each =>
        {
            if (each.Type == EventType.Invoke)
                keyOf[each.Process] = NameOf(((JsonArray)each.Value!)[0]!, names);

            var key = keyOf.GetValueOrDefault(each.Process);
            if (each.Value is JsonArray { Count: 2 } pair && pair[0] is { } found && string.Equals(NameOf(found, names), key, StringComparison.Ordinal))
                return (each, key, pair[1]);

            // A failed or unknown completion may omit its key and value.
            return each.Type == EventType.Ok
                ? throw new FormatException(
                    $"Event {each.Index}: process {each.Process} used key {key}, but its reply is not of the form [{key} value].")
                : (each, key, default(JsonNode));
        }));
    }

    /// <summary>Whether the value is a [key value] pair. For a CAS, a pair of scalars is the expected and new value instead.</summary>
    private static bool HasKey(HistoryEvent invocation) =>
        invocation.Value is JsonArray { Count: 2 } pair && pair[0] is JsonValue
        && (invocation.Function is not "cas" || pair[1] is not JsonValue);

    private static string NameOf(JsonNode key, Dictionary<long, string> names) => key switch
    {
        JsonValue value when value.TryGetValue<long>(out var number) =>
            names.TryGetValue(number, out var name) ? name : names[number] = key.ToJsonString(),
        JsonValue value when value.TryGetValue<string>(out var text) => text,
        _ => key.ToJsonString(),
    };

    /// <summary>
    /// Presents events with their unwrapped keys and values. It is a view, because copying a long history would double its memory.
    /// </summary>
    private sealed class Unwrapped(List<(HistoryEvent Event, string? Key, JsonNode? Value)> items) : IReadOnlyList<HistoryEvent>
    {
        public int Count => items.Count;

        public HistoryEvent this[int index] => items[index].Event with { Key = items[index].Key, Value = items[index].Value };

        public IEnumerator<HistoryEvent> GetEnumerator() => Enumerable.Range(0, Count).Select(index => this[index]).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
