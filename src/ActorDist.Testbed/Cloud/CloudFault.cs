using ActorDist.Core;

namespace ActorDist.Testbed.Cloud;

/// <summary>Something that the cloud shall do wrong.</summary>
/// <param name="Kind">One of <see cref="Kinds"/>.</param>
/// <param name="Operation">create, delete, disown, attach, drain, detach, list, fence or any.</param>
/// <param name="Group">Only for this group; null: for all.</param>
/// <param name="Times">For so many calls, then no more; null: until it is taken away.</param>
/// <param name="Delay">slow: how much later the call is looked at; throttled: how long to wait; listed-late and deleted-late: how late.</param>
/// <param name="Status">refused: the HTTP status, 400 to 499.</param>
/// <param name="Limit">quota: how many servers a group may have; short-pages: how many a page has.</param>
internal sealed record CloudFault(
    string Kind, string Operation = "any", string? Group = null, int? Times = null, string? Delay = null, int? Status = null, int? Limit = null)
{
    /// <summary>The most faults at once.</summary>
    public const int MaxFaults = 100;

    /// <summary>The longest delay.</summary>
    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(5);

    /// <summary>What can be done wrong: the kinds, each with what it means.</summary>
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

    /// <summary>What a fault may apply to.</summary>
    public static IReadOnlyList<string> Operations { get; } = ["any", "create", "delete", "disown", "attach", "drain", "detach", "list", "fence"];

    /// <summary>The only operation that a kind is about; null for those that apply to any.</summary>
    public static string? OperationOf(string kind) => kind switch
    {
        "stuck" or "build-error" or "quota" or "listed-late" or "twice" => "create",
        "deleted-late" or "half-deleted" => "delete",
        "short-pages" => "list",
        _ => null,
    };

    /// <summary>The delay, of those kinds that have one.</summary>
    /// <exception cref="FormatException">It is no duration; <see cref="Validate"/> says so before.</exception>
    public TimeSpan DelayTime() =>
        DurationText.TryParse(Delay ?? "", out var delay)
            ? delay
            : throw new FormatException($"'{Delay}' is not a duration such as 500ms.");

    /// <summary>What is wrong with it, or null.</summary>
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
