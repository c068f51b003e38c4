using System.Text;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// Somebody's wish to change a group's number of servers, under an ID that they chose. Under one ID there is one request for ever: a
/// retry repeats it and gets the first one's answer, and another body under the same ID is refused.
/// </summary>
/// <param name="RequestId">The ID, unique over all groups: any text that people use for one (<see cref="ValidateId"/>).</param>
/// <param name="GroupId">The scaling group whose capacity changes: <c>TENANT/ID</c>, <c>TENANT/NAME</c> or its name.</param>
/// <param name="Change">How many servers to add (positive) or to remove (negative).</param>
public sealed record ScalingRequest(string RequestId, string GroupId, int Change)
{
    /// <summary>The longest request or group ID, in characters.</summary>
    public const int MaxIdLength = 256;

    /// <summary>The same in bytes of UTF-8: what the name of a register has room for.</summary>
    internal const int MaxIdBytes = 480;

    /// <summary>The largest change of one request, either way, in servers.</summary>
    public const int MaxChange = 1000;

    /// <summary>What is wrong with the request, naming the field and its limit, or null where nothing is.</summary>
    public string? Validate() =>
        ValidateId("requestId", RequestId)
        ?? ValidateId("groupId", GroupId)
        ?? ValidateChange(Change);

    /// <summary>What is wrong with a change, or null where nothing is.</summary>
    public static string? ValidateChange(long change) => change is 0 or < -MaxChange or > MaxChange
        ? $"change must be from -{MaxChange} to {MaxChange} and not 0; it is {change}."
        : null;

    /// <summary>What is wrong with an ID, or null where nothing is.</summary>
    /// <param name="field">The field's name, for the error.</param>
    /// <param name="id">The ID.</param>
    public static string? ValidateId(string field, string? id) => id switch
    {
        null or "" => $"{field} is missing.",
        { Length: > MaxIdLength } => $"{field} has {id.Length} characters; the limit is {MaxIdLength}.",
        _ when Encoding.UTF8.GetByteCount(id) is > MaxIdBytes and var bytes => $"{field} has {bytes} bytes of UTF-8; the limit is {MaxIdBytes}.",
        _ when id.EnumerateRunes().Any(rune => Rune.IsControl(rune) || rune == Rune.ReplacementChar) =>
            $"{field} contains a control character or invalid UTF-8.",
        _ when char.IsWhiteSpace(id[0]) || char.IsWhiteSpace(id[^1]) => $"{field} begins or ends with a space: '{id}'.",
        _ => null,
    };
}
