namespace ActorDist.Core.Tests.Consensus.Search;

/// <summary>An event that the search can apply to a node.</summary>
internal enum SearchInput
{
    Receive,
    Commit,
    Crash,
}
