using ActorDist.Harness.Clients;
using ActorDist.SimulationHost.Faults;
using ActorDist.Verification.Histories;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Creates a quorum object on one replica. It has no hint and is never read, so only anti-entropy can copy it.</summary>
internal static class AntiEntropyCheck
{
    private const string Marker = "exchanged-marker", Key = $"siblings/{Marker}";

    /// <summary>Returns the violation, or null.</summary>
    public static async Task<string?> RunAsync(SimulatedNode via, DiskAudit disks)
    {
        var write = new DiskAudit.Write(DiskAudit.Store.Quorum, Marker, Time: 0);
        return !await MachineFaults.UntilAsync(PutAsync) ? $"liveness: {via.Name} did not acknowledge a put in a healthy cluster"
            : !await MachineFaults.UntilAsync(() => disks.IsEverywhere(write)) ? $"anti-entropy: {Key} never reached its other replicas"
            : null;

        async Task<bool> PutAsync() => await new QuorumHttpClient(via.Spec.Http)
            .PutAsync(Key, Marker, "n=1&w=1&sloppy=false", context: null, CancellationToken.None) is { Outcome: OperationOutcome.Ok };
    }
}
