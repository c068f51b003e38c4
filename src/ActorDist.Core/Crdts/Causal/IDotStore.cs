using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Causal;

/// <summary>A CRDT's live content, tagged with the dots that wrote it (Almeida, Shoker and Baquero 2018, section 7.2).</summary>
/// <typeparam name="TSelf">The type itself.</typeparam>
public interface IDotStore<TSelf>
    where TSelf : IDotStore<TSelf>
{
    /// <summary>The empty store.</summary>
    static abstract TSelf Empty { get; }

    /// <summary>Whether it has no events.</summary>
    bool IsEmpty { get; }

    /// <summary>All its events.</summary>
    IEnumerable<Dot> Dots { get; }

    /// <summary>
    /// Joins two stores. A dot that only one side holds is dropped if the other's context contains it, because that side removed it.
    /// </summary>
    TSelf Join(CausalContext context, TSelf other, CausalContext otherContext);

    /// <summary>Replaces the store's dots.</summary>
    /// <param name="name">A one-to-one mapping from old to new dots. Null drops the dot.</param>
    TSelf Rename(Func<Dot, Dot?> name);

    /// <summary>Writes its binary form.</summary>
    void Write(CrdtWriter writer);

    /// <summary>Reads its binary form.</summary>
    /// <exception cref="FormatException">The data is malformed.</exception>
    static abstract TSelf Read(ref CrdtReader reader);
}
