using System.Globalization;

namespace ActorDist.Bench.Failover;

/// <summary>A failover scenario.</summary>
/// <param name="Name">The name on the command line and in tables.</param>
/// <param name="Victims">How many die at once.</param>
/// <param name="WithOldest">Whether the oldest member, where the shard coordinator lives, is one of them.</param>
internal sealed record FailoverCase(string Name, int Victims, bool WithOldest)
{
    /// <summary>The delay before the victim restarts on the same port. If null, it restarts after the measurement.</summary>
    public TimeSpan? RestartAfter { get; init; }

    /// <summary>An unrelated listener takes over the dead node's remoting port.</summary>
    public bool HasStranger { get; init; }

    /// <summary>Another member is paused from 1 s before the kill until 2.5 s after it.</summary>
    public bool HasPausedMember { get; init; }

    /// <summary>All cases. The first four are the default.</summary>
    public static IReadOnlyList<FailoverCase> All { get; } =
    [
        new("plain", 1, WithOldest: false),
        new("oldest", 1, WithOldest: true),
        new("two", 2, WithOldest: false),
        new("two-oldest", 2, WithOldest: true),
        .. ((double[])[0, 0.15, 0.3, 1]).Select(after =>
            new FailoverCase($"restart-{after.ToString(CultureInfo.InvariantCulture)}", 1, WithOldest: false) { RestartAfter = TimeSpan.FromSeconds(after) }),
        new("stranger", 1, WithOldest: false) { HasStranger = true },
        new("paused", 1, WithOldest: false) { HasPausedMember = true },
    ];

    /// <summary>The number of default cases.</summary>
    public const int Usual = 4;
}
