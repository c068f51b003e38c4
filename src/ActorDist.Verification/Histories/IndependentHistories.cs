using System.Collections;
using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories;

/// <summary>
/// Histories of <c>jepsen.independent</c>, where one test runs many small ones: the value of every event is <c>[key value]</c>, and each
/// key is judged by itself.
/// </summary>
public static class IndependentHistories
{
    /// <summary>
    /// Takes the keys out of the values and sets them as <see cref="HistoryEvent.Key"/>. Null where the history is none of these; events
    /// of the nemesis are left out.
    /// </summary>
    /// <exception cref="FormatException">Invocations have keys and a completion has none, or another.</exception>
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

            // An operation that was not done may have lost its value on the way.
            return each.Type == EventType.Ok
                ? throw new FormatException(
                    $"Event {each.Index}: process {each.Process} used key {key}, but its reply is not of the form [{key} value].")
                : (each, key, default(JsonNode));
        }));
    }

    /// <summary>A pair of scalars that is no key and value is only what a compare-and-swap asks: expected and new value.</summary>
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

    /// <summary>A view, because a second copy of a long history's events would double their memory.</summary>
    private sealed class Unwrapped(List<(HistoryEvent Event, string? Key, JsonNode? Value)> items) : IReadOnlyList<HistoryEvent>
    {
        public int Count => items.Count;

        public HistoryEvent this[int index] => items[index].Event with { Key = items[index].Key, Value = items[index].Value };

        public IEnumerator<HistoryEvent> GetEnumerator() => Enumerable.Range(0, Count).Select(index => this[index]).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
