namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>What a group may have decided about an operation. One reply can stand for several decisions.</summary>
[Flags]
internal enum Decisions
{
    None = 0,
    Done = 1,
    NoChange = 2,
    Executed = Done | NoChange,
    Paused = 4,
    Cooling = 8,
    NoGroup = 16,
    NoPolicy = 32,
    NoServer = 64,
    BelowMin = 128,
    Protected = 256,
    Any = Executed | Paused | Cooling | NoGroup | NoPolicy | NoServer | BelowMin | Protected,
}
