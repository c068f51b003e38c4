namespace ActorDist.Client;

/// <summary>Selects the TLS connections of a request. Requests in different lanes never wait for each other.</summary>
internal enum Lane
{
    /// <summary>A request that the node answers as soon as it can.</summary>
    Ordinary,

    /// <summary>A request that keeps a lease alive, and so must not queue behind a burst.</summary>
    Renewal,

    /// <summary>A long poll or a stream, which the node holds open.</summary>
    LongPoll,
}
