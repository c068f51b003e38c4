using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Recipes;

/// <summary>So many that want one lock.</summary>
/// <param name="Contenders">How many.</param>
internal sealed record LockWorkload(int Contenders) : IWorkload
{
    /// <summary>Those that run where no others are asked for, and that warm up.</summary>
    public static IReadOnlyList<LockWorkload> All { get; } = [new(1), new(16)];

    /// <inheritdoc/>
    public string Title => $"{Contenders} contender{(Contenders == 1 ? "" : "s")}";
}
