using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Storage;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>
/// Remembers the members that do not run ActorDist. They may keep the cluster alive while all replicas restart, so the replicas must try
/// to join them before they form a cluster.
/// </summary>
internal sealed class PlainMembers
{
    private readonly LinesFile _file;
    private HashSet<Address> _addresses;

    public PlainMembers(string directory)
    {
        _file = new LinesFile(Path.Combine(directory, "plain-members"), "actordist plain members 1");
        _addresses = [.. _file.Load().Select(Address.Parse)];
    }

    public IReadOnlySet<Address> Addresses => _addresses;

    /// <summary>Notes the current plain members. Of those that have left, only seeds are kept.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Note(Akka.Cluster.Cluster cluster, NodeDirectory directory, IReadOnlyList<Address> seeds)
    {
        var members = cluster.State.Members;
        var addresses = _addresses.Intersect(seeds).Except(members.Select(member => member.Address))
            .Concat(members.Where(member => !cluster.IsParticipant(member, directory)).Select(member => member.Address)).ToHashSet();
        if (members.IsEmpty || addresses.SetEquals(_addresses))
            return;
        _file.Save(addresses.Select(address => address.ToString()));
        _addresses = addresses;
    }
}
