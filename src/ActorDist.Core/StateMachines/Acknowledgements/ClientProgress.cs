using System.Runtime.InteropServices;

namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>A client's report that all its calls below a number have ended, so that it will never ask for their results.</summary>
/// <remarks>Safety needs only this: of two reports by one client, the one with the higher open number has the later time.</remarks>
/// <param name="Client">The client's random ID.</param>
/// <param name="At">The time of the report on the key clock, in microseconds.</param>
/// <param name="LowestOpen">The lowest number of a call that had not ended then.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct ClientProgress(ulong Client, long At, long LowestOpen)
{
    /// <summary>Combines two reports of one client, which may have arrived in any order.</summary>
    public ClientProgress Merge(in ClientProgress other) => new(Client, Math.Max(At, other.At), Math.Max(LowestOpen, other.LowestOpen));
}
