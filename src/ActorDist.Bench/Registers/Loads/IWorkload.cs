namespace ActorDist.Bench.Registers.Loads;

/// <summary>One row of a comparison.</summary>
internal interface IWorkload
{
    /// <summary>What is done, and by how many clients.</summary>
    string Title { get; }
}
