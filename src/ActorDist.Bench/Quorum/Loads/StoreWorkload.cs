using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Quorum.Loads;

/// <summary>What 64 clients do with a store.</summary>
/// <param name="IsPut">Whether they put; else they get.</param>
/// <param name="HasSiblings">Whether concurrent writes are kept; else the last one wins.</param>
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
