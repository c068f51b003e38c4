using ActorDist.Client;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Creates a quorum object on one replica. It has no hint and is never read, so only anti-entropy can copy it.</summary>
internal static class AntiEntropyCheck
{
    private const string Marker = "exchanged-marker", Key = $"siblings/{Marker}";
    private static readonly QuorumSettings OneCopy = new() { N = 1, W = 1, Sloppy = false };

    /// <summary>Returns the violation, or null.</summary>
    public static async Task<string?> RunAsync(SimulatedNode via, DiskAudit disks)
    {
        var write = new DiskAudit.Write(DiskAudit.Store.Quorum, Marker, Time: 0);
        return !await MachineFaults.UntilAsync(PutAsync) ? $"liveness: {via.Name} did not acknowledge a put in a healthy cluster"
            : !await MachineFaults.UntilAsync(() => disks.IsEverywhere(write)) ? $"anti-entropy: {Key} never reached its other replicas"
            : null;

        async Task<bool> PutAsync() =>
            (await via.Client.QuorumPutAsync(Key, Marker, OneCopy, context: null, CancellationToken.None)).IsDone;
    }
}
