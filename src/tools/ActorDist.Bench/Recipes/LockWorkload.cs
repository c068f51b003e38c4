using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Recipes;

/// <summary>A number of clients competing for one lock.</summary>
internal sealed record LockWorkload(int Contenders) : IWorkload
{
    /// <summary>The default workloads, also used for the warm-up.</summary>
    public static IReadOnlyList<LockWorkload> All { get; } = [new(1), new(16)];

    /// <inheritdoc/>
    public string Title => $"{Contenders} contender{(Contenders == 1 ? "" : "s")}";
}
