using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Registers.Reports;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using Akka.Actor;

namespace ActorDist.Cluster.Registers;

/// <summary>Submits operations to this node's replica engine.</summary>
internal sealed class ConsensusClient(
    ReplicaEngine engine, ReplicaAdministration replicas, RegisterSettings settings, EngineOptions node, ActorSystem system) : IConsensus
{
    public const string AwaitingRestore = "the cluster is waiting for a restore (await-restore). Run 'pbm backup restore -f FILE'";
    public const string InSecondCluster = "this node is in a second cluster and rejects writes. Its log says what to do";

    private readonly LifecycleBoard _board = LifecycleBoard.Get(system);
    private volatile bool _awaitsRestore = settings.AwaitsRestore;

    /// <summary>While true, all operations fail except those on idempotency records, in which a restore keeps its progress.</summary>
    public bool AwaitsRestore { get => _awaitsRestore; set => _awaitsRestore = value; }

    /// <summary>Whether the node has found the cluster that it should have joined. Reads continue, so that its data can be saved.</summary>
    public bool IsInSecondCluster => _board.Status.Conflict is not null;

    private static ConsensusAnswer Stopping => Failed("this node stops");

    /// <inheritdoc/>
    public Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options) =>
        PresentAsync(key, body, options, named: null, settings.OperationTimeout);

    /// <summary>
    /// Makes one attempt. For an operation with an idempotency key, the reply may tell the caller to look up its receipt.
    /// </summary>
    public Task<ConsensusAnswer> PresentAsync(
        RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options, IdempotentOperation? named, TimeSpan timeout)
    {
        if (Refusal(key, body) is { } refusal && key.Kind is not (KeyRecordStateMachine.KindName or KeyLedgerStateMachine.KindName))
            return Task.FromResult(Failed(refusal));
        var operation = new Operation(key, body, named, options.Read, options.ProposeHere, (long)timeout.TotalMilliseconds);
        if (!engine.Run(operation, maySync: false))
            operation.Answer(Stopping);
        return operation.Task;
    }

    /// <summary>Executes commands on several registers concurrently, but not atomically.</summary>
    public Task<ConsensusAnswer[]> ExecuteAllAsync(IReadOnlyList<(RegisterKey Key, ReadOnlyMemory<byte> Body)> commands) =>
        Present(commands, read: null).Task;

    /// <summary>Reads several registers independently. Also returns this node's local state of each from before the first read.</summary>
    public async Task<KnownAnswer[]> ReadAllAsync(IReadOnlyList<(RegisterKey Key, ReadOnlyMemory<byte> Body)> commands)
    {
        var group = Present(commands, ReadMode.Linearizable);
        var answers = await group.Task;
        return [.. group.Operations.Zip(answers, static (operation, answer) => new KnownAnswer(answer.Outcome, operation.KnownBefore))];
    }

    /// <summary>Reads the whole state of a register of any kind from a majority. Returns null if that fails.</summary>
    public async Task<RegisterState?> InspectAsync(RegisterKey key)
    {
        var request = new StateRequest(key, restored: null, isOfThisCluster: true, settings.OperationTimeout);
        if (!engine.Run(request, maySync: false))
            return null;
        var outcome = await request.Task;
        return outcome.Kind == OutcomeKind.Done ? outcome.State : null;
    }

    /// <summary>Returns the locally known states of several registers, or null if the node is stopping.</summary>
    public async Task<ReadOnlyMemory<byte>[]?> KnownAsync(IReadOnlyCollection<RegisterKey> keys)
    {
        var known = new KnownRegisters(keys);
        return engine.Run(known, maySync: false) ? await known.Task : null;
    }

    private static ConsensusAnswer Failed(string reason) =>
        new(new Outcome(OutcomeKind.Failed, null, default, reason), Age: null, LastQuorumContact: null);

    private string? Refusal(RegisterKey key, ReadOnlyMemory<byte> body) => AwaitsRestore ? AwaitingRestore
        : IsInSecondCluster && node.Machines.TryGet(key.Kind, out var machine) && !machine.IsRead(body.Span) ? InSecondCluster
        : null;

    private OperationGroup Present(IReadOnlyList<(RegisterKey Key, ReadOnlyMemory<byte> Body)> commands, ReadMode? read)
    {
        var timeout = (long)settings.OperationTimeout.TotalMilliseconds;
        var group = new OperationGroup(commands.Count, (all, place) =>
            new Operation(commands[place].Key, commands[place].Body, named: null, read, stays: false, timeout) { Member = (all, place) });
        var refusal = commands.Select(command => Refusal(command.Key, command.Body)).FirstOrDefault(each => each is not null);
        if (refusal is not null || !engine.Run(group, maySync: false))
        {
            foreach (var operation in group.Operations)
                operation.Answer(refusal is null ? Stopping : Failed(refusal));
        }

        return group;
    }

    /// <inheritdoc/>
    public async Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit)
    {
        if (AwaitsRestore)
            throw new QuorumUnavailableException(AwaitingRestore);

        // Validate the name here, because the replicas would reject it without replying.
        if (after.Length > 0)
            _ = new RegisterKey(kind, after);

        // With a small frame size, filling a page takes several requests. Callers treat a short page as the last one.
        List<RegisterKey> page = [];
        while (await ListMoreAsync(kind, after, limit, page) && page.Count < Math.Min(limit, ReplicaReporter.MaxKeys))
            after = page[^1].Text[(kind.Length + 1)..];
        return page;
    }

    /// <returns>Whether a replica has more keys.</returns>
    private async Task<bool> ListMoreAsync(string kind, string after, int limit, List<RegisterKey> page)
    {
        var configuration = replicas.View.Configuration;
        var answers = await replicas.ListAsync(kind, after, limit - page.Count);
        var votes = answers.Aggregate(0u, (set, keys) => set | Bit(configuration.IndexOf(keys.Replica)));
        if (!configuration.IsMajority(votes))
        {
            throw new QuorumUnavailableException(
                $"{answers.Count} of {configuration.Members.Length} replicas answered, which is no majority"
                + $"{(configuration.IsJoint ? " of both the old and the new replica set" : "")}; try again.");
        }

        // The replicas mostly list the same names, so each is parsed only once.
        var names = answers.SelectMany(keys => keys.Names).Distinct(StringComparer.Ordinal);
        var listed = names.Select(name => new RegisterKey(kind, name)).ToList();

        // Stop at the lowest last key of any truncated reply, because that replica may have unlisted keys after it.
        var ends = answers.Where(keys => !keys.IsLast).Select(keys => new RegisterKey(kind, keys.Names[^1])).ToList();
        foreach (var end in ends)
            listed.RemoveAll(key => key > end);

        listed.Sort();
        page.AddRange(listed.Take(limit - page.Count));
        return ends.Count > 0;
    }

    private static uint Bit(int index) => index < 0 ? 0 : 1u << index;
}
