namespace ActorDist.Harness.Runs;

/// <summary>The names of the counts that the overload experiment reports, and that the benchmarks page tabulates.</summary>
internal static class OverloadCounts
{
    public static readonly string[] Names =
        ["capacity per second", "offered in %", "goodput in %", "p99 in ms", "resident MiB", "goodput in % without admission control"];
}
