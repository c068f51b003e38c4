using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;

namespace ActorDist.Harness.Reports;

/// <summary>An operation as it is drawn.</summary>
/// <param name="Invocation">Its call.</param>
/// <param name="Completion">Its completion, or null if still pending.</param>
internal sealed record DrawnOperation(HistoryEvent Invocation, HistoryEvent? Completion)
{
    /// <summary>When it was called, in seconds.</summary>
    public double From => (Invocation.Time ?? 0) / 1e9;

    /// <summary>The end time in seconds, or the call time if it never ended.</summary>
    public double To => (Completion?.Time ?? Invocation.Time ?? 0) / 1e9;

    /// <summary>The outcome as a Jepsen event type.</summary>
    public EventType End => Completion?.Type ?? EventType.Info;

    /// <summary>Whether it may have changed something.</summary>
    public bool IsWrite => Invocation.Function is "write" or "cas";

    /// <summary>The value that it tried to write, or null for a read.</summary>
    public string? Written => IsWrite ? (Invocation.Value is JsonArray pair ? pair[^1] : Invocation.Value)?.ToJsonString() : null;

    /// <summary>The value that it observed, or null if absent or unknown.</summary>
    public string? Found => End != EventType.Ok ? null : Invocation.Function switch
    {
        "read" => Completion!.Value?.ToJsonString(),
        "cas" => (Invocation.Value as JsonArray)?[0]?.ToJsonString(),
        _ => null,
    };

    /// <summary>Its colour.</summary>
    public string Colour => ColourOf(End);

    /// <summary>The colour of an outcome.</summary>
    public static string ColourOf(EventType end) => end switch
    {
        EventType.Ok => "#2f6fb3",
        EventType.Fail => "#d9902f",
        _ => "#8250df",
    };

    /// <summary>The tooltip text.</summary>
    public string Text =>
        $"process {Invocation.Process}, key {Invocation.Key}: {Invocation.Function} {Short(Invocation.Value)} "
        + $"{End.ToString().ToLowerInvariant()} {(End == EventType.Ok ? Short(Completion!.Value) ?? "nil" : "")}, "
        + FormattableString.Invariant($"{From:0.000} to {To:0.000} s");

    /// <summary>Truncates long values, such as a read of a whole set.</summary>
    private static string? Short(JsonNode? value)
    {
        const int Most = 300;
        return value?.ToJsonString() is { Length: > Most } text ? $"{text[..Most]}..." : value?.ToJsonString();
    }

    /// <summary>The operations of a history, in the order of their calls.</summary>
    public static IReadOnlyList<DrawnOperation> Of(IReadOnlyList<HistoryEvent> events)
    {
        var (operations, open) = (new List<DrawnOperation>(), new Dictionary<int, int>());
        foreach (var each in events.Where(each => each.Process != HistoryEvent.Nemesis))
        {
            if (each.Type == EventType.Invoke)
            {
                open[each.Process] = operations.Count;
                operations.Add(new DrawnOperation(each, Completion: null));
            }
            else if (open.Remove(each.Process, out var index))
            {
                operations[index] = operations[index] with { Completion = each };
            }
        }

        return operations;
    }
}
