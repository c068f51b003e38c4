namespace ActorDist.NodeVerification.Workloads;

/// <summary>Reads quorum objects from the replicas' committed storage. The answers are valid only outside a replica change.</summary>
internal interface IQuorumDisks
{
    /// <summary>Whether all primaries hold the same version, or none of them has the object.</summary>
    bool PrimariesAgree(string key);

    /// <summary>Call it before the first write of a key. The result names those of its n primaries that have stored it since.</summary>
    Func<string[]> WatchPrimaries(string key, int n);
}
