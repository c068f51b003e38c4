using System.Globalization;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Consensus;
using Akka.Actor;

namespace ActorDist.Cluster.Registers.Rejoining;

/// <summary>
/// The <c>peers</c> file in the data directory. It stores the other nodes' last addresses, so that a restarted node finds them regardless
/// of its seeds.
/// </summary>
/// <remarks>Each line has a node's replica ID, host and port.</remarks>
internal sealed class PeersFile(string directory)
{
    private readonly LinesFile _file = new(Path.Combine(directory, "peers"), "actordist peers 1");
    private SortedDictionary<ReplicaId, (string Host, int Port)> _peers = [];
    private bool _isSaved = true;

    /// <summary>Reads the file.</summary>
    public static PeersFile Load(string directory)
    {
        var book = new PeersFile(directory);
        foreach (var line in book._file.Load())
        {
            if (line.Split(' ') is [var disk, var host, var port] && DiskId.TryParse(disk, out var id))
                book._peers[ReplicaId.From(id.Value)] = (host, int.Parse(port, NumberStyles.None, CultureInfo.InvariantCulture));
        }

        return book;
    }

    /// <summary>Returns the peers' addresses, using this node's protocol and actor system name.</summary>
    public IEnumerable<Address> Of(Address self) =>
        _peers.Values.Distinct().Select(peer => new Address(self.Protocol, self.System, peer.Host, peer.Port)).Where(peer => !peer.Equals(self));

    /// <summary>Updates the addresses, drops the entries that the predicate rejects, and saves the file if it changed.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Note(IEnumerable<KeyValuePair<ReplicaId, Address>> nodes, Func<ReplicaId, bool> isOfInterest)
    {
        var peers = new SortedDictionary<ReplicaId, (string Host, int Port)>(_peers);
        foreach (var (disk, address) in nodes)
            peers[disk] = (address.Host!, address.Port!.Value);
        foreach (var disk in peers.Keys.Where(disk => !isOfInterest(disk)).ToList())
            peers.Remove(disk);
        if (_isSaved && peers.SequenceEqual(_peers))
            return;

        // If the disk is full, the addresses are still used, and the next call saves them.
        _peers = peers;
        _isSaved = false;
        _file.Save(peers.Select(peer => string.Create(CultureInfo.InvariantCulture, $"{peer.Key} {peer.Value.Host} {peer.Value.Port}")));
        _isSaved = true;
    }
}
