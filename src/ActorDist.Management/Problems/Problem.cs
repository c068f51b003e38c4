using System.Text.Json.Serialization;

namespace ActorDist.Management.Problems;

/// <summary>Something that is wrong on one node now. It never holds the contents of a message.</summary>
/// <param name="Check">One of <see cref="ProblemChecks"/>.</param>
/// <param name="Actor">The actor's path without an address. Empty if the problem concerns the whole node.</param>
/// <param name="Since">When it began, on the node's clock.</param>
/// <param name="Message">What is wrong.</param>
/// <param name="Remedy">What to check.</param>
internal sealed record Problem(string Check, string Actor, DateTimeOffset Since, string Message, string Remedy)
{
    /// <summary>The node's name. Readers set it, because each has its own names for nodes.</summary>
    public string Node { get; init; } = "";

    /// <summary>The type and text of the last related exception, or null if none was logged.</summary>
    public string? Exception { get; init; }

    /// <summary>Tells the problem from others of its kind while its text changes. Null if the actor does. It stays on its node.</summary>
    [JsonIgnore]
    public string? Subject { get; init; }

    /// <summary>The problem on one line, without its node and remedy.</summary>
    public string Describe()
    {
        var subject = Actor.Length == 0 ? "" : $"{Actor}: ";
        var cause = Exception is null ? "" : $" Last exception: {Exception.TrimEnd('.')}.";
        return $"{subject}{Message} Since {Since.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC.{cause}";
    }
}

/// <summary>The kinds of problem. Scripts select by these names, so they are stable.</summary>
internal static class ProblemChecks
{
    public const string Membership = "membership";
    public const string Split = "split";
    public const string LostMessages = "lost-messages";
    public const string Recovery = "recovery";
    public const string Persist = "persist";
    public const string Region = "region";
    public const string Shard = "shard";
    public const string Buffering = "buffering";
    public const string Singleton = "singleton";
    public const string Router = "router";
    public const string Restarts = "restarts";
    public const string Stuck = "stuck";
    public const string Mailbox = "mailbox";
    public const string DeadLetters = "dead-letters";
    public const string Failures = "failures";

    /// <summary>The search for problems has itself failed.</summary>
    public const string Monitoring = "monitoring";

    /// <summary>In the order of the list: usual causes come before their symptoms.</summary>
    public static string[] All { get; } =
    [
        Monitoring, Split, Membership, LostMessages, Recovery, Persist, Region, Shard, Singleton, Router, Restarts, Stuck, Buffering,
        Mailbox, DeadLetters, Failures,
    ];

    public static IEnumerable<Problem> Sorted(IEnumerable<Problem> problems) => problems
        .OrderBy(problem => Array.IndexOf(All, problem.Check))
        .ThenBy(problem => problem.Actor, StringComparer.Ordinal)
        .ThenBy(problem => problem.Node, StringComparer.Ordinal);
}
