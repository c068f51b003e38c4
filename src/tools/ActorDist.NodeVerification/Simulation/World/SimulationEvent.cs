using System.Runtime.InteropServices;
using ActorDist.Core.Consensus;
using ActorDist.NodeVerification.Simulation.Plans;

namespace ActorDist.NodeVerification.Simulation.World;

/// <summary>An entry in the event queue.</summary>
/// <param name="Kind">The kind of event.</param>
/// <param name="Target">The node or client index.</param>
/// <param name="Life">The node start or client attempt that the event belongs to.</param>
/// <param name="Envelope">The message to deliver.</param>
/// <param name="Request">The request to hand to a node.</param>
/// <param name="Fault">The fault that begins or ends.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct SimulationEvent(
    EventKind Kind, int Target, int Life, Envelope Envelope = default, RegisterRequest? Request = null, PlannedFault? Fault = null);
