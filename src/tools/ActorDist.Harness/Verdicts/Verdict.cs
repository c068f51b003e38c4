namespace ActorDist.Harness.Verdicts;

/// <summary>The outcome of a demo or experiment.</summary>
internal enum Verdict
{
    /// <summary>Nothing acknowledged was lost and nothing was executed twice, in this run.</summary>
    Held,

    /// <summary>A guarantee was broken.</summary>
    Violated,

    /// <summary>The run was inconclusive.</summary>
    Unknown,
}
