using ActorDist.Core;

namespace ActorDist.Harness.Cloud;

/// <summary>A fault to inject into the simulated cloud.</summary>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
/// <param name="Operation">create, delete, disown, attach, drain, detach, list, fence or any.</param>
/// <param name="Group">The affected group, or null for all.</param>
/// <param name="Times">The number of calls affected, or null to last until cleared.</param>
/// <param name="Delay">The delay for slow, listed-late and deleted-late, or the Retry-After for throttled.</param>
/// <param name="Status">The HTTP status for refused, from 400 to 499.</param>
/// <param name="Limit">The servers per group for quota, or per page for short-pages.</param>
internal sealed record CloudFault(
    string Kind, string Operation = "any", string? Group = null, int? Times = null, string? Delay = null, int? Status = null, int? Limit = null)
{
    /// <summary>Maximum number of active faults.</summary>
    public const int MaxFaults = 100;

    /// <summary>The longest delay.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(5);

    /// <summary>The fault kinds and their descriptions.</summary>
    public static IReadOnlyDictionary<string, string> Kinds { get; } = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["slow"] = "the call is delayed by --delay",
        ["refused"] = "the call is rejected with --status (default: 403) and has no effect",
        ["fail-before"] = "the call returns 500 and has no effect",
        ["fail-after"] = "the call takes effect but returns 500",
        ["lost-reply"] = "the call takes effect, and the connection closes without a reply",
        ["stuck"] = "a created server never leaves BUILD",
        ["build-error"] = "a created server ends in ERROR",
        ["quota"] = "a group may have at most --limit servers",
        ["throttled"] = "the call returns 429 with --delay as Retry-After, and has no effect",
        ["listed-late"] = "a created server appears in listings only after --delay",
        ["deleted-late"] = "a deleted server stays in listings for --delay",
        ["half-deleted"] = "a deleted server goes to ERROR until it is deleted again",
        ["twice"] = "a create runs twice, giving two servers with the same name and token",
        ["short-pages"] = "listings return --limit servers per page",
    };

    /// <summary>The operations that a fault can target.</summary>
    public static IReadOnlyList<string> Operations { get; } = ["any", "create", "delete", "disown", "attach", "drain", "detach", "list", "fence"];

    /// <summary>The only operation that a kind is about; null for those that apply to any.</summary>
    public static string? OperationOf(string kind) => kind switch
    {
        "stuck" or "build-error" or "quota" or "listed-late" or "twice" => "create",
        "deleted-late" or "half-deleted" => "delete",
        "short-pages" => "list",
        _ => null,
    };

    /// <summary>Parses the delay.</summary>
    /// <exception cref="FormatException">It is not a duration. Call <see cref="Validate"/> first.</exception>
    public TimeSpan DelayTime() =>
        DurationText.TryParse(Delay ?? "", out var delay)
            ? delay
            : throw new FormatException($"'{Delay}' is not a duration such as 500ms.");

    /// <summary>Returns a validation error, or null.</summary>
    public string? Validate() => this switch
    {
        _ when !Kinds.ContainsKey(Kind) => $"kind must be one of {string.Join(", ", Kinds.Keys)}; it is '{Kind}'.",
        _ when !Operations.Contains(Operation, StringComparer.Ordinal) =>
            $"operation must be one of {string.Join(", ", Operations)}; it is '{Operation}'.",
        { Group: { } group } when group.Length is 0 or > CloudLimits.Text =>
            $"group must have 1 to {CloudLimits.Text} characters; it has {group.Length}.",
        { Times: < 1 or > 1_000_000 } => $"times must be 1 to 1000000; it is {Times}.",
        { Kind: "slow" or "throttled" or "listed-late" or "deleted-late" }
            when !DurationText.TryParse(Delay ?? "", out var delay) || delay < TimeSpan.Zero || delay > MaxDelay =>
            $"{Kind} needs a delay from 0 to {DurationText.Format(MaxDelay)}, such as 500ms; it is '{Delay}'.",
        { Kind: "refused", Status: < 400 or > 499 } => $"status must be 400 to 499; it is {Status}.",
        { Kind: "quota" } when Limit is null or < 0 or > 1_000_000 => $"quota needs a limit from 0 to 1000000; it is '{Limit}'.",
        { Kind: "short-pages" } when Limit is null or < 1 or > CloudLimits.Page => $"short-pages needs a limit from 1 to {CloudLimits.Page}; it is '{Limit}'.",
        _ => null,
    };
}
