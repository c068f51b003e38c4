using System.Runtime.InteropServices;

namespace ActorDist.Verification.Models.Queue;

/// <summary>The state of a queue.</summary>
/// <param name="Values">The values in arrival order, or sorted for an unordered queue.</param>
/// <param name="Taken">For an unordered queue, how many of the values were removed by unknown dequeues.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct QueueState(ValueSequence Values, int Taken);
