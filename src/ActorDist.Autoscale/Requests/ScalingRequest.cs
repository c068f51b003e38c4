using System.Text;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// A request to change a group's size, with an ID chosen by the client. While the ID is retained, a retry returns the original result, and
/// a different request with the same ID is rejected.
/// </summary>
/// <param name="RequestId">The ID, unique across all groups. See <see cref="ValidateId"/>.</param>
/// <param name="GroupId">The group to scale: <c>TENANT/ID</c>, <c>TENANT/NAME</c> or a name.</param>
/// <param name="Change">The number of servers to add, or to remove if negative.</param>
internal sealed record ScalingRequest(string RequestId, string GroupId, int Change)
{
    /// <summary>The longest request or group ID, in characters.</summary>
    public const int MaxIdLength = 256;

    /// <summary>The maximum ID length in UTF-8 bytes, so that the ID fits in a register key.</summary>
    internal const int MaxIdBytes = 480;

    /// <summary>The maximum number of servers that one request can add or remove.</summary>
    public const int MaxChange = 1000;

    /// <summary>Returns an error that names the invalid field, or null if the request is valid.</summary>
    public string? Validate() =>
        ValidateId("requestId", RequestId)
        ?? ValidateId("groupId", GroupId)
        ?? ValidateChange(Change);

    /// <summary>Returns an error message, or null if the change is valid.</summary>
    public static string? ValidateChange(long change) => change is 0 or < -MaxChange or > MaxChange
        ? $"change must be from -{MaxChange} to {MaxChange} and not 0; it is {change}."
        : null;

    /// <summary>Returns an error message, or null if the ID is valid.</summary>
    /// <param name="field">The field's name, for the error.</param>
    /// <param name="id">The ID.</param>
    public static string? ValidateId(string field, string? id) => id switch
    {
        null or "" => $"{field} is missing.",
        { Length: > MaxIdLength } => $"{field} has {id.Length} characters; the limit is {MaxIdLength}.",
        _ when Encoding.UTF8.GetByteCount(id) is > MaxIdBytes and var bytes =>
            $"{field} has {bytes} bytes of UTF-8; the limit is {MaxIdBytes}.",
        _ when id.EnumerateRunes().Any(rune => Rune.IsControl(rune) || rune == Rune.ReplacementChar) =>
            $"{field} contains a control character or invalid UTF-8.",
        _ when char.IsWhiteSpace(id[0]) || char.IsWhiteSpace(id[^1]) => $"{field} begins or ends with a space: '{id}'.",
        _ => null,
    };
}
