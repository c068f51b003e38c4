using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace ActorDist.Core.Clocks;

/// <summary>One origin's entry in a <see cref="DottedVersionVectorSet{T}"/>.</summary>
/// <typeparam name="T">The value type.</typeparam>
/// <param name="Origin">The source of the events.</param>
/// <param name="Counter">All events up to this one are known.</param>
/// <param name="Values">Values not yet replaced, newest first. The value at index i has the dot <c>Counter - i</c>.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct DottedEntry<T>(Origin Origin, ulong Counter, ImmutableArray<T> Values)
{
    /// <summary>Values with counters up to this one have been replaced.</summary>
    internal ulong Replaced => Counter - (ulong)Values.Length;

    /// <summary>Drops all but the newest values.</summary>
    internal DottedEntry<T> Keep(ulong count) =>
        count < (ulong)Values.Length ? this with { Values = Values[..(int)count] } : this;
}
