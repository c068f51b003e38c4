using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Causal;

/// <summary>Marks a dot as an add or a remove in a remove-wins CRDT.</summary>
public readonly record struct Presence(bool IsThere) : ICrdtValue<Presence>
{
    /// <summary>Creates a store that holds this marker under one dot.</summary>
    public DotMap<Presence, DotSet> By(Dot dot) => DotMap<Presence, DotSet>.Empty.With(this, DotSet.Of(dot));

    /// <inheritdoc/>
    public int CompareTo(Presence other) => IsThere.CompareTo(other.IsThere);

    /// <inheritdoc/>
    public void Write(CrdtWriter writer) => writer.Byte(IsThere ? (byte)1 : (byte)0);

    /// <summary>Reads its binary form.</summary>
    public static Presence Read(ref CrdtReader reader) => reader.Byte("presence") switch
    {
        0 => new Presence(IsThere: false),
        1 => new Presence(IsThere: true),
        var other => throw new FormatException($"presence: {other}, not 0 or 1"),
    };

    /// <summary>Whether the element is present: the store has a live add and no live remove.</summary>
    public static bool Of(DotMap<Presence, DotSet> store) =>
        store.Contains(new Presence(IsThere: true)) && !store.Contains(new Presence(IsThere: false));

    /// <summary>Whether the left value is less than the right.</summary>
    public static bool operator <(Presence left, Presence right) => left.CompareTo(right) < 0;

    /// <summary>Whether the left value is greater than the right.</summary>
    public static bool operator >(Presence left, Presence right) => left.CompareTo(right) > 0;

    /// <summary>Whether the left value is less than or equal to the right.</summary>
    public static bool operator <=(Presence left, Presence right) => left.CompareTo(right) <= 0;

    /// <summary>Whether the left value is greater than or equal to the right.</summary>
    public static bool operator >=(Presence left, Presence right) => left.CompareTo(right) >= 0;
}
