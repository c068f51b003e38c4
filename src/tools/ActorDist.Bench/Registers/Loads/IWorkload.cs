namespace ActorDist.Bench.Registers.Loads;

/// <summary>One row of a comparison.</summary>
internal interface IWorkload
{
    /// <summary>Describes the operation and the client count.</summary>
    string Title { get; }
}
