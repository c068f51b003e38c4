using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorDist.SystemTests.ReleasedBehaviour;

/// <summary>Decides whether today's answer keeps a recorded one. New fields pass, and so does new text at the end of a row.</summary>
/// <param name="mayGrow">Whether lists may have new elements too.</param>
internal sealed class AnswerMatch(bool mayGrow)
{
    public bool Keeps(JsonNode? released, JsonNode? now, bool isRows = false) => (released, now) switch
    {
        (JsonObject left, JsonObject right) => left.All(field => Keeps(field.Value, right[field.Key], field.Key is AnswerMask.RowsField)),
        (JsonArray left, JsonArray right) => KeepsElements(left, right, isRows),
        (JsonValue left, JsonValue right) when isRows => KeepsRow(left.ToString(), right.ToString()),
        (JsonValue left, not null) when left.ToString() is AnswerMask.Varies => true,
        _ => JsonNode.DeepEquals(released, now),
    };

    private static bool KeepsRow(string released, string now)
    {
        var pattern = string.Join(".*", released.Split(AnswerMask.Varies).Select(Regex.Escape));
        return Regex.IsMatch(now, $"^{pattern}(?: .*)?$", RegexOptions.NonBacktracking, TimeSpan.FromMinutes(1));
    }

    /// <summary>The released elements must appear in their order.</summary>
    private bool KeepsElements(JsonArray released, JsonArray now, bool isRows)
    {
        if (!mayGrow && released.Count != now.Count)
            return false;

        var found = 0;
        foreach (var element in now)
        {
            if (found < released.Count && Keeps(released[found], element, isRows))
                found++;
        }

        return found == released.Count;
    }
}
