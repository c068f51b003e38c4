using ActorDist.Core.Transactions;
using ActorDist.Harness.Runs;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>The result of testing one anomaly at one level.</summary>
/// <param name="Name">The anomaly.</param>
/// <param name="Level">The level.</param>
/// <param name="IsAllowed">Whether the level allows it.</param>
/// <param name="IsFound">Whether the anomaly occurred, or null if inconclusive.</param>
internal sealed record PlayedAnomaly(string Name, Isolation Level, bool IsAllowed, bool? IsFound)
{
    /// <summary>Violated if a forbidden anomaly occurred. Unknown if a test was inconclusive or an allowed anomaly did not occur.</summary>
    public static Finding Find(IReadOnlyCollection<PlayedAnomaly> played, params (string, long)[] counts)
    {
        PlayedAnomaly[] wrong = [.. played.Where(each => each is { IsFound: true, IsAllowed: false })];
        PlayedAnomaly[] open = [.. played.Where(each => each.IsFound is null || each is { IsFound: false, IsAllowed: true })];
        return wrong.Length > 0 ? Finding.Violated(string.Join("; ", wrong.AsEnumerable()), counts)
            : open.Length > 0 ? Finding.Unknown(string.Join("; ", open.AsEnumerable()), counts)
            : Finding.Held(counts);
    }

    /// <inheritdoc/>
    public override string ToString() =>
        $"{Name} at {Level.Name()}: {(IsFound switch { true => "found", false => "not found", _ => "not shown" })}; the level {(IsAllowed ? "allows" : "forbids")} it";
}
