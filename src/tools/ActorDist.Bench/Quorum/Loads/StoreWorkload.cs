using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Quorum.Loads;

/// <summary>A store workload of 64 clients.</summary>
/// <param name="IsPut">True for puts, false for gets.</param>
/// <param name="HasSiblings">True to keep siblings, false for last-write-wins.</param>
internal sealed record StoreWorkload(bool IsPut, bool HasSiblings) : IWorkload
{
    /// <summary>In the order in which they run.</summary>
    public static IReadOnlyList<StoreWorkload> All { get; } =
        [new(IsPut: true, HasSiblings: false), new(IsPut: true, HasSiblings: true), new(IsPut: false, HasSiblings: false), new(IsPut: false, HasSiblings: true)];

    /// <summary>put or get.</summary>
    public string Name => IsPut ? "put" : "get";

    /// <inheritdoc/>
    public string Title => $"{Name}, {(HasSiblings ? "siblings" : "last write wins")}";
}
