using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Reads whole states of registers, and brings them back; either is asked for again where it is not done.</summary>
/// <param name="engine">The node's engine.</param>
/// <param name="timeout">How long one attempt may take.</param>
internal sealed class RegisterStates(ReplicaEngine engine, TimeSpan timeout)
{
    private const int Attempts = 5;

    /// <summary>The chosen state.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task<RegisterState?> ReadAsync(RegisterKey key) => AskAsync(key, restored: null, isOfThisCluster: true);

    /// <summary>Has a state taken over unless the register knows better; the one that is chosen then.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task<RegisterState?> RestoreAsync(RegisterKey key, RegisterState state, bool isOfThisCluster) => AskAsync(key, state, isOfThisCluster);

    private async Task<RegisterState?> AskAsync(RegisterKey key, RegisterState? restored, bool isOfThisCluster)
    {
        for (var attempt = 1; ; attempt++)
        {
            var request = new StateRequest(key, restored, isOfThisCluster, timeout);
            var outcome = engine.Post(request)
                ? await request.Task.WaitAsync(timeout + timeout)
                : new Outcome(OutcomeKind.Failed, null, default, "this node stops");
            if (outcome.Kind == OutcomeKind.Done)
                return outcome.State;
            if (attempt == Attempts)
                throw new BackupException($"Register {key} cannot be {(restored is null ? "read" : "written")}: {outcome.Reason}. Try again when a majority of the replicas answers.");
        }
    }
}
