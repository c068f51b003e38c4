namespace ActorDist.NodeVerification.Simulation.World;

/// <summary>The kinds of simulation events.</summary>
internal enum EventKind
{
    Deliver,
    Submit,
    Tick,
    SyncEnd,
    Client,
    FaultBegin,
    FaultEnd,
    Restart,
    Look,
}
