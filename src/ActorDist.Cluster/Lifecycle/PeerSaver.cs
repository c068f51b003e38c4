using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Akka.Event;

namespace ActorDist.Cluster.Lifecycle;

/// <summary>Writes the peers' addresses. A hung disk blocks this actor, and not the one that must then stop the shards.</summary>
internal sealed class PeerSaver : ReceiveActor
{
    public PeerSaver(NodeViewReader reader, IReadOnlyList<Address> seeds) => Receive<LifecycleOutput.SavePeers>(save =>
    {
        try
        {
            var addresses = save.Addresses.ToDictionary(peer => peer.Key, peer => Address.Parse(peer.Value.Text));
            reader.Peers.Note(addresses, disk => save.Keep?.Contains(disk) ?? true);
            reader.Plain.Note(Akka.Cluster.Cluster.Get(Context.System), reader.Directory, seeds);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The seeds remain as a fallback, and a full disk is reported elsewhere.
            Context.GetLogger().Debug("Could not save the peer addresses: {Error}", e.Message);
        }
    });
}
