namespace ActorDist.Core.Consensus;

/// <summary>A component that submits requests to its own replica's proposer, with itself as the request tag.</summary>
internal interface IInternalClient
{
    /// <summary>Called when one of this component's requests completes.</summary>
    void Completed(RegisterRequest request, in Outcome outcome);
}
