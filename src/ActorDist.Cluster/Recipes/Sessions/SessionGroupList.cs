using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes.Sessions;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>
/// The names of all session groups. A listing asks every replica, so it is reused while this node's own replica stores the same groups.
/// </summary>
/// <param name="consensus">Lists the groups that a majority knows.</param>
/// <param name="readOwn">Lists the groups on this node's disk, or returns null if the node may be missing writes.</param>
internal sealed class SessionGroupList(IConsensus consensus, Func<IReadOnlyList<RegisterKey>?> readOwn)
{
    public const string Prefix = SessionMachine.KindName + "/";

    /// <summary>Bounds the delay if this replica has lost the message that created a group.</summary>
    public const int MaxReuses = 15;

    private const int Page = 1000;

    private List<RegisterKey> _listed = [];
    private int _reusesLeft;

    /// <exception cref="QuorumUnavailableException">No majority answered.</exception>
    public async Task<IEnumerable<string>> ReadAsync()
    {
        if (_reusesLeft > 0 && readOwn()?.SequenceEqual(_listed) == true)
        {
            _reusesLeft--;
            return _listed.Select(NameOf);
        }

        (_listed, _reusesLeft) = ([], 0);
        for (var after = ""; await consensus.ListAsync(SessionMachine.KindName, after, Page) is [.., var last] page; after = NameOf(last))
            _listed.AddRange(page);
        _reusesLeft = MaxReuses;
        return _listed.Select(NameOf);
    }

    private static string NameOf(RegisterKey key) => key.Text[Prefix.Length..];
}
