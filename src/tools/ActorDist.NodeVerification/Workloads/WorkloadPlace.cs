using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>The environment of one workload in a round.</summary>
/// <param name="Nodes">The nodes.</param>
/// <param name="Cloud">The simulated cloud, if any.</param>
/// <param name="Run">The round's clock.</param>
/// <param name="Name">The workload's name.</param>
/// <param name="Seed">The round's seed.</param>
internal sealed record WorkloadPlace(IReadOnlyList<NodeProcess> Nodes, CloudProcess? Cloud, RunRecorder Run, string Name, int Seed)
{
    /// <summary>The time that nodes get to converge after healing.</summary>
    public static readonly TimeSpan Convergence = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>Overrides the workload's pause between client steps.</summary>
    public TimeSpan? Think { get; init; }

    /// <summary>Maps a workload's own time between two steps to the time to wait now. It takes precedence over <see cref="Think"/>.</summary>
    public Func<TimeSpan, TimeSpan>? Pace { get; init; }

    /// <summary>The number of clients of the <c>registers</c> workload. Null is one per node.</summary>
    public int? RegisterClients { get; init; }

    public FaultWindows Faults { get; init; } = new(() => Run.Now);

    public CheckCounts Checks => Faults.Checks;

    /// <summary>Null for real processes, whose storage only they can open.</summary>
    public IQuorumDisks? Disks { get; init; }

    /// <summary>Scaling groups are not deleted at the end, so that a restore or recovery finds their servers running.</summary>
    public bool KeepsGroups { get; init; }

    /// <summary>Transaction clients share two keys and mix in many plain writes. Two stay with each node, so a pause stops only those.</summary>
    public bool HotKeys { get; init; }

    /// <summary>How long a client resends a request under one idempotency key. It must be below the nodes' retention.</summary>
    public TimeSpan RetryFor { get; init; } = Convergence;

    /// <summary>The nodes' retention is so short that idempotency keys expire before a restore or recovery.</summary>
    public bool ExpiresKeys { get; init; }

    /// <summary>The key prefix, unique to this workload and round.</summary>
    public string Prefix => $"{Name}-{Seed}";

    /// <summary>The time until a client's next step.</summary>
    public TimeSpan Pause(TimeSpan usual) => Pace?.Invoke(usual) ?? Think ?? usual;

    /// <summary>A new history.</summary>
    public ClientHistory History(int clients) => new(Run, clients);

    /// <summary>
    /// Creates a client's random source. Odd clients avoid slow nodes. Even clients keep calling them, to test partitioned nodes too.
    /// </summary>
    public ClientRandom Chance(int client) => new(unchecked((Seed * 31) + client), isWary: client % 2 == 1, TimeProvider.System);

    /// <summary>Polls a check for up to <see cref="Convergence"/>. Returns its last problem, or null.</summary>
    public static Task<string?> EventuallyAsync(Func<Task<string?>> check, CancellationToken cancellation = default) =>
        Polling.UntilNoProblemAsync(check, Convergence, Interval, cancellation);

    /// <summary>Whether all primaries of a quorum object hold the same version.</summary>
    /// <exception cref="HttpRequestException">A real node did not answer.</exception>
    public async Task<bool> PrimariesAgreeAsync(string key, CancellationToken cancellation) =>
        Disks?.PrimariesAgree(key) ?? (await Nodes[0].Client.PlacementAsync(key, cancellation)).HasConverged;

    /// <summary>
    /// Resends a keyed request until it succeeds. One in four is sent once more, as if its reply had been lost. One in three is given up
    /// once it has certainly failed, because a successful retry would explain an effect that the failure denied.
    /// </summary>
    public async Task<OperationOutcome> RetryAsync(Random random, Func<Task<OperationOutcome>> send)
    {
        var (known, until) = (OperationOutcome.Failed, Run.Now + RetryFor.TotalNanoseconds);
        var givesUp = random.Next(3) == 0;
        for (var left = random.Next(4) == 0 ? 2 : 1; left > 0 && Run.Now < until;)
        {
            var outcome = await send();
            known = known == OperationOutcome.Ok || outcome == OperationOutcome.Failed ? known : outcome;
            if (givesUp && known == OperationOutcome.Failed)
                break;

            if (outcome == OperationOutcome.Ok)
                left--;
            else
                await Task.Delay(RetryPause, CancellationToken.None);
        }

        return known;
    }

    /// <summary>Runs each client's steps with a pause between them until stopped, then waits for steps in flight.</summary>
    public Task EachAsync(int clients, TimeSpan think, Func<int, ClientRandom, Task> step, CancellationToken stop) =>
        Task.WhenAll(Enumerable.Range(0, clients).Select(async client =>
        {
            var random = Chance(client);
            while (!stop.IsCancellationRequested)
            {
                await step(client, random);
                await Task.Delay(Pause(think), CancellationToken.None);
            }
        }));
}
