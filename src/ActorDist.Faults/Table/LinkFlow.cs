using ActorDist.Cluster.Faults.Links;
using ActorDist.Cluster.Faults.Table;

namespace ActorDist.Faults.Table;

/// <summary>The rules and frame counters for one channel to one peer.</summary>
internal sealed class LinkFlow(PeerLink peer, string channel)
{
    private readonly LinkCounter _outgoing = new();
    private readonly LinkCounter _incoming = new();

    public OutgoingRule Rule => peer.Outgoing;

    /// <summary>The counters for outgoing frames.</summary>
    public LinkCounter Sent => _outgoing;

    /// <summary>The counters for incoming frames.</summary>
    public LinkCounter Received => _incoming;

    /// <summary>For a peer that is no node, and so cannot delay its own frames.</summary>
    public LinkRule IncomingRule => peer.Incoming;

    public bool IsIncomingCut => peer.Incoming.IsCut;

    /// <summary>Counts a received frame.</summary>
    /// <returns>False if the frame must be dropped.</returns>
    public bool Arrives(int bytes)
    {
        if (peer.Incoming.IsCut)
        {
            _incoming.Drop(bytes);
            return false;
        }

        _incoming.Pass(bytes);
        return true;
    }

    /// <summary>Returns the counters of both directions.</summary>
    public IEnumerable<LinkObservation> Observe(string self) =>
    [
        _outgoing.Complete(new LinkObservation(self, peer.Name, self, channel, peer.Outgoing.Rule.ToString())),
        _incoming.Complete(new LinkObservation(peer.Name, self, self, channel, peer.Incoming.ToString())),
    ];
}
