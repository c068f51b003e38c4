namespace ActorDist.Core.Recipes;

/// <summary>Limits of all recipes. They derive from a register's 64 KiB of content and 1 KiB per stored reply.</summary>
internal static class RecipeLimits
{
    /// <summary>Longest name of a contender, member or item, in bytes of UTF-8.</summary>
    public const int MaxNameBytes = 64;

    /// <summary>Maximum bytes of a queue item, a leader's or member's data, or a fenced value.</summary>
    public const int MaxDataBytes = 960;

    /// <summary>Longest command, in bytes.</summary>
    public const int MaxCommandBytes = 48 * 1024;

    /// <summary>Maximum number of contenders of one lock: holders and waiters together.</summary>
    public const int MaxContenders = 256;

    /// <summary>Maximum number of members of one group, double barrier or partition.</summary>
    public const int MaxMembers = 128;

    /// <summary>Maximum number of items of one queue, dead letters included.</summary>
    public const int MaxQueueItems = 1024;

    /// <summary>Maximum number of items of one partition.</summary>
    public const int MaxPartitionItems = 1024;

    /// <summary>Maximum number of sessions of one group of sessions.</summary>
    public const int MaxSessions = 128;

    /// <summary>
    /// Maximum number of recipes that a session's record lists. A session may use more; see <see cref="Sessions.Session.HasUnlistedKeys"/>.
    /// </summary>
    public const int MaxAttachments = 256;

    /// <summary>Maximum number of sessions that one renewal may name.</summary>
    public const int MaxRenewals = 64;

    /// <summary>Shortest lease of a session, in milliseconds.</summary>
    public const int MinLease = 500;

    /// <summary>Longest lease of a session, in milliseconds.</summary>
    public const int MaxLease = 24 * 60 * 60 * 1000;

    /// <summary>Maximum number of deliveries of an item before it is a dead letter.</summary>
    public const int MaxDeliveries = 1000;
}
