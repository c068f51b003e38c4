using System.Runtime.InteropServices;

namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>Identifies a call with an acknowledged key.</summary>
/// <param name="Client">The client's random ID.</param>
/// <param name="Number">The time on the key clock at which the call began. It is above 0, and rises with each call of the client.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct CallNumber(ulong Client, long Number);
