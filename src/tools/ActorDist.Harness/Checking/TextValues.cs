using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using ActorDist.Verification.Models;

namespace ActorDist.Harness.Checking;

/// <summary>
/// Lets the checkers of registers and transactions, which compare integers, check text. Each distinct value gets a number for the check,
/// and the verdict shows the original values again.
/// </summary>
internal sealed partial class TextValues
{
    /// <summary>The first number assigned to a value. It cannot collide with a time, count or process ID in a verdict's text.</summary>
    private const long FirstNumber = -9_000_000_000_000_000_000;

    private readonly Dictionary<string, long> _numbers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _shown = new(StringComparer.Ordinal);
    private readonly Dictionary<JsonNode, JsonNode?> _encoded = [];

    /// <summary>Whether a history writes text. If it writes only integers, text in a reply is damage.</summary>
    public static bool AreWrittenIn(IReadOnlyList<HistoryEvent> events) => events.Any(each =>
        each is { Type: EventType.Invoke, Process: not HistoryEvent.Nemesis }
        && (each.Value is JsonArray items ? items.Any(item => IsText(item is JsonArray and [_, _, var value, ..] ? value : item)) : IsText(each.Value)));

    public HistoryEvent Encode(HistoryEvent each)
    {
        if (each.Value is not { } value)
            return each;
        if (!_encoded.TryGetValue(value, out var encoded))
            _encoded[value] = encoded = value is JsonArray items ? new JsonArray([.. items.Select(EncodeItem)]) : EncodeValue(value);
        return each with { Value = encoded };
    }

    public long NumberOf(string text)
    {
        if (_numbers.TryGetValue(text, out var number))
            return number;
        number = _numbers[text] = FirstNumber - _numbers.Count;
        _shown[number.ToString(CultureInfo.InvariantCulture)] = $"\"{text}\"";
        return number;
    }

    public Judgement Decode(Judgement judgement) => judgement with
    {
        Sentence = Decode(judgement.Sentence),
        Witness = [.. judgement.Witness.Select(each => each with { Text = Decode(each.Text) })],
    };

    private string Decode(string text) => Number().Replace(text, match => _shown.GetValueOrDefault(match.Value, match.Value));

    private static bool IsText(JsonNode? node) => node is JsonValue value && value.TryGetValue<string>(out _) && EventValues.AsInteger(node) is null;

    /// <summary>An item is one half of a cas, or a step of a transaction with its value in the third field.</summary>
    private JsonNode? EncodeItem(JsonNode? item) => item is JsonArray step
        ? new JsonArray([.. step.Select((field, index) => index == 2 ? EncodeValue(field) : field?.DeepClone())])
        : EncodeValue(item);

    private JsonNode? EncodeValue(JsonNode? value) => value switch
    {
        JsonArray list => new JsonArray([.. list.Select(EncodeValue)]),
        JsonValue => JsonValue.Create(NumberOf(EventValues.AsInteger(value)?.ToString(CultureInfo.InvariantCulture) ?? EventValues.Name(value))),
        _ => value?.DeepClone(),
    };

    [GeneratedRegex("-9[0-9]{18}", RegexOptions.NonBacktracking)]
    private static partial Regex Number();
}
