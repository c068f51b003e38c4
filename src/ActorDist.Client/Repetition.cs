namespace ActorDist.Client;

/// <summary>What may happen to a request that perhaps was done already.</summary>
internal enum Repetition
{
    /// <summary>It changes nothing, so it is asked again.</summary>
    Asks,

    /// <summary>A read on a route that older nodes answer with 404. During a rolling upgrade, another node may have it.</summary>
    AsksUpgradedNode,

    /// <summary>It has a name of its own, under which every node knows it again.</summary>
    Named,

    /// <summary>Done twice it is the same as done once.</summary>
    Harmless,

    /// <summary>It is not sent again.</summary>
    Never,
}
