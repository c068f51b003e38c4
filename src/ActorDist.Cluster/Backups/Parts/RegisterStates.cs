using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>Reads and restores complete register states, with retries.</summary>
/// <param name="engine">The node's engine.</param>
/// <param name="timeout">How long one attempt may take.</param>
internal sealed class RegisterStates(ReplicaEngine engine, TimeSpan timeout)
{
    /// <summary>The chosen state.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task<RegisterState> ReadAsync(RegisterKey key) => AskAsync(key, restored: null, isOfThisCluster: true);

    /// <summary>Applies <see cref="StateEvaluation.Restore"/>, and returns the chosen state.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task<RegisterState> RestoreAsync(RegisterKey key, RegisterState state, bool isOfThisCluster) => AskAsync(key, state, isOfThisCluster);

    /// <summary>Replaces the content if the register is unlocked and at the expected version, and returns the chosen state.</summary>
    /// <exception cref="BackupException">No majority answers.</exception>
    public Task<RegisterState> ReplaceAsync(RegisterKey key, RegisterState state, long expectedVersion, long minVersion) =>
        AskAsync(key, state, isOfThisCluster: true, (expectedVersion, minVersion));

    private async Task<RegisterState> AskAsync(RegisterKey key, RegisterState? restored, bool isOfThisCluster, (long, long)? replaces = null) =>
        (await Majority.AskAsync(
            () => PostAsync(new StateRequest(key, restored, isOfThisCluster, timeout) { Replaces = replaces }),
            $"Register {key} cannot be {(restored is null ? "read" : "written")}")).State!;

    private async Task<Outcome> PostAsync(StateRequest request) =>
        engine.Post(request) ? await request.Task.WaitAsync(timeout + timeout) : new Outcome(OutcomeKind.Failed, null, default, "this node stops");
}
