using ActorDist.Lab.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Soak.Workloads;

/// <summary>Where a workload of a round works.</summary>
/// <param name="Nodes">The nodes.</param>
/// <param name="Cloud">The cloud that scaling groups have their servers of; null where there are none.</param>
/// <param name="Run">The round's clock.</param>
/// <param name="Name">The workload's name.</param>
/// <param name="Seed">The round's seed.</param>
internal sealed record WorkloadPlace(IReadOnlyList<NodeProcess> Nodes, CloudProcess? Cloud, RunRecorder Run, string Name, int Seed)
{
    /// <summary>How long all nodes may take, when nothing is broken any more, to show the same.</summary>
    public static readonly TimeSpan Convergence = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan RetryPause = TimeSpan.FromMilliseconds(100);

    /// <summary>How long clients think between two steps, where that is not left to the workload.</summary>
    public TimeSpan? Think { get; init; }

    /// <summary>Maps a workload's own time between two steps to the time to wait now. It takes precedence over <see cref="Think"/>.</summary>
    public Func<TimeSpan, TimeSpan>? Pace { get; init; }

    /// <summary>The number of clients of the <c>registers</c> workload. Null is one per node.</summary>
    public int? RegisterClients { get; init; }

    public FaultWindows Faults { get; init; } = new(() => Run.Now);

    /// <summary>Transaction clients share two keys and mix in many plain writes. Two stay with each node, so a pause stops only those.</summary>
    public bool HotKeys { get; init; }

    /// <summary>How long a client resends a request under one idempotency key. It must be below the nodes' retention.</summary>
    public TimeSpan RetryFor { get; init; } = Convergence;

    /// <summary>The first part of the names of what it works on, which no other round has.</summary>
    public string Prefix => $"{Name}-{Seed}";

    /// <summary>The time until a client's next step.</summary>
    public TimeSpan Pause(TimeSpan usual) => Pace?.Invoke(usual) ?? Think ?? usual;

    /// <summary>A new history.</summary>
    public ClientHistory History(int clients) => new(Run, clients);

    /// <summary>The nodes that must serve a CRDT type. Only replicas hold the operation-based ones.</summary>
    public IEnumerable<NodeProcess> Holders(string crdtType) => crdtType.StartsWith("op-", StringComparison.Ordinal) ? Nodes.Take(Faults.Replicas) : Nodes;

    /// <summary>A client's chance. Every second client is wary; the others keep asking nodes that are cut off, which must not answer wrongly.</summary>
    public ClientChance Chance(int client) => new(unchecked((Seed * 31) + client), isWary: client % 2 == 1, TimeProvider.System);

    /// <summary>Resends a keyed request until it succeeds. One in four is sent once more, as if its reply had been lost.</summary>
    public async Task<OperationOutcome> RetryAsync(Random random, Func<Task<OperationOutcome>> send)
    {
        var (known, until) = (OperationOutcome.Failed, Run.Now + RetryFor.TotalNanoseconds);
        for (var left = random.Next(4) == 0 ? 2 : 1; left > 0 && Run.Now < until;)
        {
            var outcome = await send();
            known = known == OperationOutcome.Ok || outcome == OperationOutcome.Failed ? known : outcome;
            if (outcome == OperationOutcome.Ok)
                left--;
            else
                await Task.Delay(RetryPause, CancellationToken.None);
        }

        return known;
    }

    /// <summary>Lets clients work in steps until told to stop; the steps under way then are waited for.</summary>
    /// <param name="clients">How many.</param>
    /// <param name="think">Between two steps of a client: it keeps the load moderate.</param>
    /// <param name="step">A step of a client, with chance of its own.</param>
    /// <param name="stop">Ends it.</param>
    public Task EachAsync(int clients, TimeSpan think, Func<int, ClientChance, Task> step, CancellationToken stop) =>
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
