using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.GroupAccess;
using ActorDist.Autoscale.GroupAccess.Naming;
using ActorDist.Autoscale.Groups;
using ActorDist.Autoscale.Requests;
using ActorDist.Autoscale.Requests.Records;
using ActorDist.Autoscale.Requests.Reporting;
using ActorDist.Autoscale.Tenants;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Idempotency;
using Xunit;

namespace ActorDist.Autoscale.Tests.Requests;

/// <summary>
/// Runs the real stores and state machines on one thread, over atomic registers. A seed decides how long each operation and reply
/// takes, and which fail. An operation with an unknown outcome may take effect much later, even twice.
/// </summary>
internal sealed class ModelCluster(int seed) : SynchronizationContext
{
    public static readonly RegisterSettings Settings = new(1, TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(0.1), 1, 1, 1, TimeSpan.Zero);
    private static readonly StateMachineSet Machines = new(
        new ScalingGroupStateMachine(), new TenantStateMachine(), new EffectStateMachine(), new RequestTargetStateMachine(),
        new RenameMarkStateMachine(),
        new KeyRecordStateMachine(), new KeyLedgerStateMachine());

    private readonly PriorityQueue<Action, (long Time, long Order)> _events = new();
    private readonly Dictionary<Guid, string> _idOfStamp = [];
    private Dictionary<RegisterKey, Snapshot> _registers = [];
    private Dictionary<(RegisterKey, string), (ReadOnlyMemory<byte> Request, Outcome Outcome)> _keyed = [];
    private long _now;
    private long _order;

    public Random Random { get; } = new(seed);

    public double FaultRate { get; set; }

    /// <summary>If set, operations wait in this list instead of following the seed. See <see cref="Interleavings"/>.</summary>
    public List<HeldOperation>? Held { get; set; }

    public long VersionFloor { get; set; }

    /// <summary>The share of a group's writes that leave its stored totals outdated, as in the data of 7260e2fc.</summary>
    public double UncountedRate { get; set; }

    public int Operations { get; private set; }

    public int Registers => _registers.Count;

    public int IdempotencyRecords => _keyed.Count;

    /// <summary>The ID and change of each request that a group applied, taken from the group's history.</summary>
    public List<(string Id, int Change)> Applied { get; private set; } = [];

    /// <summary>The group that applied each request, with its name at that moment.</summary>
    public List<(string Id, string Group, string Name)> AppliedTo { get; } = [];

    public List<ScaleStatus> Statuses { get; } = [];

    public override void Post(SendOrPostCallback d, object? state) => After(0, () => d(state));

    public void After(long ms, Action action) => _events.Enqueue(action, (_now + ms, _order++));

    /// <summary>Runs until the last late message has arrived.</summary>
    public void Run()
    {
        var outer = Current;
        SetSynchronizationContext(this);
        try
        {
            while (_events.TryDequeue(out var action, out var at))
            {
                _now = at.Time;
                action();
            }
        }
        finally
        {
            SetSynchronizationContext(outer);
        }
    }

    public T Run<T>(Func<Task<T>> work)
    {
        Task<T>? task = null;
        After(0, () => task = work());
        Run();
        Assert.True(task!.IsCompleted);
        return task.GetAwaiter().GetResult();
    }

    /// <summary>Takes a snapshot, and returns the action that restores it with higher versions.</summary>
    public Action Backup()
    {
        var registers = _registers.ToDictionary(pair => pair.Key, pair => pair.Value with { Version = pair.Value.Version + 1_000_000 });
        var (keyed, applied) = (_keyed.ToDictionary(), Applied.ToList());
        return () => (_registers, _keyed, Applied) = (registers, keyed, applied);
    }

    /// <summary>Lets a day of uptime pass without moving any wall clock.</summary>
    public void ExpireKeys()
    {
        for (var period = 0; period < 26; period++)
            Apply(KeyLedgerStateMachine.Key, KeyLedgerStateMachine.Advance(period, count: 0), default);
        _keyed.Clear();
    }

    private int Delay() => Random.NextDouble() < FaultRate ? Random.Next(3000) : Random.Next(1, 5);

    private Outcome Apply(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
    {
        var (name, request) = (options.IdempotencyKey, options.Request ?? body);
        if (name is not null && _keyed.TryGetValue((key, name), out var replayed))
            return replayed.Request.Span.SequenceEqual(request.Span) ? replayed.Outcome : Outcome.NameReused;
        Assert.True(Machines.TryGet(key.Kind, out var machine));
        var before = _registers.GetValueOrDefault(key);
        var transition = machine.Apply(before, body);
        var changesGroup = machine is ScalingGroupStateMachine && transition.Kind == TransitionKind.Changed;
        if (changesGroup && UncountedRate > 0 && Random.NextDouble() < UncountedRate)
            transition = transition with { Content = WithTotalsOf(before, transition.Content) };
        Assert.True(machine.IsRead(body.Span) || transition.Reply.Length <= RegisterState.MaxReplyBytes);
        if (transition.Kind != TransitionKind.Unchanged)
            _registers[key] = new Snapshot(Math.Max(before.Version, VersionFloor) + 1, transition.Kind == TransitionKind.Changed, transition.Content);
        if (machine is ScalingGroupStateMachine)
            Observe(key, before, transition, body, name);
        var outcome = new Outcome(OutcomeKind.Done, _registers.GetValueOrDefault(key).Version, transition.Reply, null);
        if (name is not null)
            _keyed[(key, name)] = (request, outcome);
        return outcome;
    }

    /// <summary>The totals are the only added field of a group that was never renamed.</summary>
    private static byte[] WithTotalsOf(Snapshot before, ReadOnlyMemory<byte> content)
    {
        var keptLength = before.Exists ? AddedLength(before.Content) : 0;
        return [.. content.Span[..^AddedLength(content)], .. before.Content.Span[^keptLength..]];

        static int AddedLength(ReadOnlyMemory<byte> group) => GroupStateEncoding.Decode(group).Added.EncodedLength;
    }

    private void Observe(RegisterKey key, Snapshot before, Transition transition, ReadOnlyMemory<byte> body, string? name)
    {
        if (ScaleBatch.Is(body.Span))
        {
            var batch = ScaleBatch.Decode(body.Span);
            Array.ForEach(batch.Requests, request => _idOfStamp[request.Command.Stamp.RequestId] = request.Id);
            Statuses.AddRange(batch.DecodeReply(transition.Reply.Span).Results.Select(result => result.Status));
        }
        else if (GroupCommandEncoding.Decode(body) is GroupCommand.Scale scale)
        {
            _idOfStamp[scale.Stamp.RequestId] = name!;
        }
        else
        {
            return;
        }

        if (transition.Kind != TransitionKind.Changed)
            return;
        var group = GroupStateEncoding.Decode(transition.Content);
        var count = (int)(group.DirtyVersion - GroupStateEncoding.Decode(before.Content).DirtyVersion);
        Applied.AddRange(group.History.Activities.TakeLast(count).Select(one => (_idOfStamp[one.RequestId], one.To - one.From)));
        AppliedTo.AddRange(Applied.TakeLast(count).Select(one => (one.Id, key.Text[(key.Kind.Length + 1)..], group.Configuration.Name)));
    }

    /// <summary>One run of a node's process.</summary>
    public sealed class Node : TimeProvider, IConsensus, IConvergence
    {
        private readonly ModelCluster _cluster;
        private readonly GroupStore _groups;

        public Node(ModelCluster cluster)
        {
            _cluster = cluster;
            _groups = new GroupStore(this, this, this, effects: null);
            var guard = new RequestIdGuard(_groups, this, this, async effect => (await Store.WriteAsync(effect)).Error);
            Groups = new ScalingGroups(_groups, guard.CheckAsync) { Settlement = new LedgerSettlement(this) };
        }

        public ScalingGroups Groups { get; }

        public RequestExecutor Store => field ??= new(_groups, this, Settings, this, () => AnswersEarly && !RecordsApart);

        /// <summary>False in a cluster whose upgrade is not finalized.</summary>
        public bool AnswersEarly { get; init; } = true;

        public GroupCapacities Capacities => new(_groups.Reads, new TotalsBackfill(this, Store, _groups.Writes));

        /// <summary>Writes the data of 7260e2fc: an applied request is in <c>request/ID</c>, and its claim stays as it is.</summary>
        public bool RecordsApart { get; init; }

        /// <summary>Selects the commands that find no quorum.</summary>
        public Func<ReadOnlyMemory<byte>, bool> Fails { get; init; } = _ => false;

        public Task BatchesWaitFor { get; init; } = Task.CompletedTask;

        public long SkewMs { get; init; }

        /// <summary>A crashed node gets no replies. The operations that it has sent still arrive.</summary>
        public bool IsCrashed { get; set; }

        public override long TimestampFrequency => 1000;

        public override long GetTimestamp() => _cluster._now;

        public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddYears(50).AddMilliseconds(_cluster._now + SkewMs);

        public Task<GroupAnswer> RenameAsync(string group, string name) => Groups.DecideAsync(
            group, key: null, stamp => new GroupCommand.Configure(stamp, new GroupConfiguration(name, 0, 0, 1000, DeletionOrder.OldestFirst, [])));

        public Task<byte[]?> FindReplyAsync(RegisterKey key, ReadOnlyMemory<byte> read, string idempotencyKey, ReadOnlyMemory<byte> request) =>
            Task.FromResult(_cluster._keyed.TryGetValue((key, idempotencyKey), out var record) && record.Request.Span.SequenceEqual(request.Span)
                ? record.Outcome.Reply.ToArray()
                : null);

        public async Task<ConsensusAnswer> ExecuteAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
        {
            if (ScaleBatch.Is(body.Span))
                await BatchesWaitFor;
            if (RecordsApart
                && RequestTargetStateMachine.ClaimUpdatedBy(key, body.Span) is { IsExecuted: true, Target.Effect: var effect })
            {
                return await ExecuteAsync(EffectStateMachine.KeyOf(effect.RequestId), EffectCommand.Record(effect), options);
            }

            return Fails(body) ? new ConsensusAnswer(new(OutcomeKind.Failed, null, default, "no quorum"), null, null) : await SendAsync(key, body, options);
        }

        /// <summary>Makes a later request keyed, as a scale command does before it reaches its group.</summary>
        public Task<ConsensusAnswer> MarkAsKeyAsync(string id)
        {
            var marker = KeyMarker.Of(new ScalingEffect(id, "acme/web", 1), GetUtcNow().ToUnixTimeMilliseconds());
            return ExecuteAsync(RequestTargetStateMachine.KeyOf(id), RequestTargetStateMachine.Mark(marker), default);
        }

        private Task<ConsensusAnswer> SendAsync(RegisterKey key, ReadOnlyMemory<byte> body, OperationOptions options)
        {
            var (answer, random) = (new TaskCompletionSource<ConsensusAnswer>(), _cluster.Random);
            _cluster.Operations++;
            if (_cluster.Held is { } held)
            {
                held.Add(new HeldOperation(key, options.Read is not null, () =>
                    answer.SetResult(new ConsensusAnswer(_cluster.Apply(key, body, options), null, null))));
                return answer.Task;
            }

            if (random.NextDouble() >= _cluster.FaultRate)
            {
                _cluster.After(_cluster.Delay(), () => Reply(_cluster.Apply(key, body, options)));
                return answer.Task;
            }

            var copies = random.Next(-1, 3);
            for (var i = 0; i < copies; i++)
                _cluster.After(random.Next(2) * random.Next(3000), () => _cluster.Apply(key, body, options));
            Reply(new Outcome(copies < 0 ? OutcomeKind.Failed : OutcomeKind.Unknown, null, default, "no quorum"));
            return answer.Task;

            void Reply(Outcome outcome) => _cluster.After(_cluster.Delay(), () =>
            {
                if (!IsCrashed)
                    answer.SetResult(new ConsensusAnswer(outcome, null, null));
            });
        }

        public Task<IReadOnlyList<RegisterKey>> ListAsync(
            string kind, string after, int limit) => Task.FromResult<IReadOnlyList<RegisterKey>>(
        [
            .. _cluster._registers.Keys
                .Where(key => key.Kind.SequenceEqual(kind) && (after.Length == 0 || key > new RegisterKey(kind, after)))
                .Order().Take(limit),
        ]);

        public void Wake(string group)
        {
        }
    }
}
