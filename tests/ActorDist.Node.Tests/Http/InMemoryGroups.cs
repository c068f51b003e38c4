using System.Collections.Concurrent;
using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Tenants;
using ActorDist.Autoscale.Webhooks;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Node.Tests.Http;

/// <summary>The real state machines of groups and tenants, on unreplicated registers. It starts no convergence.</summary>
public sealed class InMemoryGroups : IConsensus, IConvergence
{
    private readonly StateMachineSet _machines = new(
    [
        new ScalingGroupStateMachine(),
        new RenameMarkStateMachine(),
        new TenantStateMachine(),
        new WebhookStateMachine(),
        new EffectStateMachine(),
        new RequestTargetStateMachine(),
    ]);
    private readonly Dictionary<RegisterKey, RegisterState> _states = [];
    private readonly ConcurrentDictionary<(RegisterKey Key, string Name), OpId> _named = [];
    private readonly Lock _lock = new();
    private ulong _operations;

    private int _came;

    /// <summary>If set, every operation gets this outcome instead of running.</summary>
    public Outcome? Broken { get; set; }

    /// <summary>Every operation waits for this task before it runs.</summary>
    public Task Held { get; set; } = Task.CompletedTask;

    /// <summary>The number of operations received.</summary>
    public int Came => Volatile.Read(ref _came);

    public async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        Interlocked.Increment(ref _came);
        await Held;
        if (Broken is { } broken)
            return new ConsensusAnswer(broken, null, null);
        lock (_lock)
            return Execute(key, body, options);
    }

    public Task<IReadOnlyList<RegisterKey>> ListAsync(string kind, string after, int limit)
    {
        lock (_lock)
        {
            return Task.FromResult<IReadOnlyList<RegisterKey>>(
                [.. _states.Keys.Where(key => key.Kind.SequenceEqual(kind) && (after.Length == 0 || key > new RegisterKey(kind, after))).Order().Take(limit)]);
        }
    }

    public void Wake(string group)
    {
    }

    private ConsensusAnswer Execute(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        Assert.True(_machines.TryGet(key.Kind, out var machine));
        var command = machine.IsRead(body.Span) ? new Command(OpId.None, body)
            : options.IdempotencyKey is not { } name ? new Command(new OpId(1, ++_operations), body) { Settled = 1 }
            : new Command(_named.GetOrAdd((key, name), _ => new OpId(2, ++_operations)), body)
            {
                Settled = KeyedRequest.Of((options.Request ?? body).Span),
                IsRetry = true,
                Releases = 0,
            };
        var evaluation = new StateEvaluation(_states.GetValueOrDefault(key) ?? RegisterState.Absent(0), machine);
        var evaluated = evaluation.Apply(command, since: null);
        _states[key] = evaluation.Result();
        if (evaluated.Kind == Evaluation.NameReused)
            return new ConsensusAnswer(Outcome.NameReused, null, null);
        return new ConsensusAnswer(new Outcome(OutcomeKind.Done, evaluated.Version, evaluated.Reply, null), null, null);
    }
}
