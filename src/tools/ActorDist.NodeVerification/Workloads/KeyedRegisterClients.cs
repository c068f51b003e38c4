using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>The register workload with each write resent under one idempotency key. All attempts must act as one operation.</summary>
internal sealed class KeyedRegisterClients(WorkloadPlace place) : RegisterClients(place)
{
    private int _keys;

    protected override async Task<(OperationOutcome Outcome, RegisterReply Reply)> SendAsync(ClientRandom random, string name, RegisterCommand command)
    {
        if (command.Function == RegisterFunction.Get)
            return await base.SendAsync(random, name, command);
        var (key, last) = ($"write {Interlocked.Increment(ref _keys)}", default(RegisterReply));
        var known = await Place.RetryAsync(random, async () =>
        {
            var (outcome, reply) = await AnyNode(random).RegisterAsync(name, command, CancellationToken.None, key);
            last = outcome == OperationOutcome.Ok ? reply : last;
            return outcome;
        });
        return (known, last);
    }
}
