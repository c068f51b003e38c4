using System.Numerics;
using System.Text;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Tracing;
using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Accepting;
using ActorDist.Core.Consensus.Proposing;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;

namespace ActorDist.Node.Capabilities.Playgrounds;

/// <summary>A CASPaxos <see cref="Replica"/> with one register. It proposes its clients' requests itself.</summary>
internal sealed class ConsensusNode(Member self) : PlaygroundNode(self)
{
    private static readonly RegisterKey Key = new("register/x");
    private static readonly Core.Consensus.Configuration Replicas = Core.Consensus.Configuration.Stable(1, Members);
    private static readonly RegisterTrace Text = new(new TraceRecorder(() => 0, TimeProvider.System), default, () => Replicas);

    private readonly OneRegister _disk = new();
    private readonly Outbox _outbox = new();
    private Replica _replica = null!;
    private long _now;
    private long _incarnation;
    private ulong _operations;

    public override string Disk => _disk.Record is not { } record ? "nothing" : $"promised {Text.Describe(record.Promised)}; accepted "
        + (record.Accepted == Ballot.None ? "nothing" : $"{Text.Describe(Key, record.State)} in {Text.Describe(record.Accepted)}");

    public override string Memory => string.Join("; ", _replica.Rounds.Select(round => round.Phase.ToLowerInvariant() switch
    {
        ("preparing" or "accepting") and var phase =>
            $"{phase} {Text.Describe(round.Ballot)}: {BitOperations.PopCount(round.Heard)} for, {BitOperations.PopCount(round.Refused)} against",
        "backingoff" => "lost its ballot, and retries when its timer fires",
        var phase => phase,
    }));

    public override bool HasTimer => _replica.Rounds.Any();

    public override void Start()
    {
        var machines = new StateMachineSet(new RegisterStateMachine(), new ConfigurationStateMachine());
        _replica = new Replica(new ReplicaOptions(Self.Id, ++_incarnation, Cluster, machines, new JitteredBackoff(4, 64, () => 0.5)), _disk);
        _replica.Install(_now, Replicas, _outbox);
    }

    public override void Submit(string? value)
    {
        var command = value is null ? new Command(OpId.None, RegisterCommand.Get())
            : new Command(new OpId(Self.Id.Low, ++_operations), RegisterCommand.Put(Encoding.UTF8.GetBytes(value)));
        _replica.Submit(_now, new RegisterRequest(Key, RequestPurpose.Command, command, _now + RequestTimeout, value), _outbox);
    }

    public override void Receive(object envelope) => _replica.Receive(_now, (Envelope)envelope, _outbox);

    public override void Tick() => _replica.Tick(_now = Math.Max(_now, _replica.NextWake), _outbox);

    public override IReadOnlyList<Output> TakeOutputs()
    {
        Output[] outputs =
        [
            .. _outbox.Messages.Select(envelope => new Output(envelope.To, Text.Describe(envelope, Key).Text, envelope)),
            .. _outbox.Completions.Select(each => Reply(each.Request.Tag, each.Outcome.Kind, () =>
                RegisterReply.Decode(each.Outcome.Reply) is { Status: RegisterStatus.Ok } read ? TraceRecorder.Quote(read.Value.Span) : "nothing")),
        ];
        _outbox.Clear();
        return outputs;
    }

    public override string Summarize(IReadOnlyList<PlaygroundNode> all)
    {
        var majorities = all.Cast<ConsensusNode>().SelectMany(node => node._disk.EverAccepted).GroupBy(each => each.Key, each => each.Value)
            .Where(votes => votes.Skip(1).Any()).OrderBy(votes => votes.Key).ToList();
        if (majorities.Count == 0)
            return "No value is chosen yet. That takes 2 of 3 nodes that accept the same ballot.";

        var values = majorities.ConvertAll(votes => Text.Describe(Key, votes.First()));
        var ballot = Text.Describe(majorities[^1].Key);
        var summary = $"Chosen: {values[^1]}. A majority accepted it in ballot {ballot}, so every later round builds on it.";
        var earlier = values.FindLast(value => value is not "nothing" && !value.Equals(values[^1], StringComparison.Ordinal));
        return earlier is null ? summary : $"{summary} This is a later write: {earlier} was chosen first, and is now overwritten.";
    }

    private sealed class OneRegister : IAcceptorStore
    {
        public RegisterRecord? Record { get; private set; }

        /// <summary>A value stays chosen after its acceptors have moved on.</summary>
        public Dictionary<Ballot, ReadOnlyMemory<byte>> EverAccepted { get; } = [];

        public long DurableCommit { get; private set; }

        public ReplicaMeta Meta { get; private set; } = ReplicaMeta.New;

        public RegisterRecord? Load(RegisterKey key, out long commit)
        {
            commit = DurableCommit;
            return key == Key ? Record : null;
        }

        public long Save(RegisterKey key, RegisterRecord? record)
        {
            Record = record;
            if (record is not null && record.Accepted != Ballot.None)
                EverAccepted[record.Accepted] = record.State;
            return ++DurableCommit;
        }

        public long Clear() => Save(Key, record: null);

        public long SaveMeta(ReplicaMeta meta)
        {
            Meta = meta;
            return ++DurableCommit;
        }

        public IReadOnlyList<KeyValuePair<RegisterKey, RegisterRecord>> Scan(RegisterKey? after, int limit, out long commit) =>
            Load(Key, out commit) is { } record && after is null ? [new(Key, record)] : [];
    }
}
