using System.CommandLine;
using System.Globalization;
using ActorDist.Harness.Commands;

namespace ActorDist.Bench.Registers.Loads;

/// <summary>The keys that the workloads share, all with values of one size.</summary>
internal static class BenchKeys
{
    /// <summary>Size of a value in bytes.</summary>
    public const int ValueBytes = 256;

    /// <summary>How many keys the workloads choose from.</summary>
    public const int DefaultCount = 10_000;

    /// <summary>The largest transaction needs this many distinct keys.</summary>
    private const int MinCount = 5;

    /// <summary>Creates the option that sets the number of keys.</summary>
    public static Option<int> CountOption() => BoundedOption.Number(
        "--registers",
        $"Keys that the workloads choose from. Each is written {Aging.Writes} times before the warm-up.",
        DefaultCount,
        MinCount,
        1_000_000);

    /// <summary>The name of a key.</summary>
    public static string Name(int index) => string.Create(CultureInfo.InvariantCulture, $"bench-{index:D8}");
}
