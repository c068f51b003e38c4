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
        return [.. clients.Select(each =>
        {
            if (each.Type == EventType.Invoke)
                keyOf[each.Process] = NameOf(((JsonArray)each.Value!)[0]!, names);

            var key = keyOf.GetValueOrDefault(each.Process);
            if (each.Value is JsonArray { Count: 2 } pair && pair[0] is { } found && string.Equals(NameOf(found, names), key, StringComparison.Ordinal))
                return each with { Key = key, Value = pair[1] };

            // An operation that was not done may have lost its value on the way.
            return each.Type == EventType.Ok
                ? throw new FormatException($"Event {each.Index}: process {each.Process} asked for key {key}, and its reply is no [{key} value].")
                : each with { Key = key, Value = null };
        })];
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
}
