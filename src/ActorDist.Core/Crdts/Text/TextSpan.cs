using ActorDist.Core.Clocks;

namespace ActorDist.Core.Crdts.Text;

/// <summary>Adjacent visible characters with consecutive IDs.</summary>
internal readonly record struct TextSpan(Dot First, ReadOnlyMemory<char> Text)
{
    /// <summary>The ID after the last character.</summary>
    public Dot End => First with { Counter = First.Counter + (ulong)Text.Length };

    /// <summary>Unlike the span, this does not keep the whole text in memory.</summary>
    public (Dot First, int Length) Ids => (First, Text.Length);

    public TextSpan Skip(int count) => new(First with { Counter = First.Counter + (ulong)count }, Text[count..]);
}
