using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Recipes;

/// <summary>So many that want one lock.</summary>
/// <param name="Contenders">How many.</param>
internal sealed record LockWorkload(int Contenders) : IWorkload
{
    /// <summary>All of them, in the order in which they run.</summary>
    public static IReadOnlyList<LockWorkload> All { get; } = [new(1), new(16)];

    /// <inheritdoc/>
    public string Title => $"{Contenders} contender{(Contenders == 1 ? "" : "s")}";
}
