using System.Text;
using ActorDist.Cluster.Quorum;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using ActorDist.Core.Quorum.Placing;
using ActorDist.Core.Quorum.Storing;

namespace ActorDist.Node.Capabilities.Playgrounds;

/// <summary>A <see cref="QuorumReplica"/> with n = 3. A write replaces the values of the last read through the same node.</summary>
internal sealed class QuorumNode(Member self, int r, int w) : PlaygroundNode(self)
{
    private const long Never = long.MaxValue / 4;
    private static readonly QuorumKey Key = new("playground/x");
    private static readonly ReplicaRing Ring = new(Members);

    private readonly OneObject _disk = new();
    private readonly QuorumOutbox _outbox = new();
    private QuorumReplica _replica = null!;
    private ContextToken? _lastRead;
    private Moment _now;
    private long _incarnation;

    public override string Disk => QuorumText.Describe(_disk.Record?.Object, Ring);

    public override string Memory => string.Join("; ", _replica.Requests.Select(request =>
        $"{(request.Request.Tag is { } value ? $"write \"{value}\"" : "read")}: answered by "
        + string.Join(", ", request.Answers.Where(each => each.Kind != ReplicaAnswerKind.Waiting).Select(each => each.Replica.Name).Order(StringComparer.Ordinal))));

    public override bool HasTimer => _replica.Statistics.Requests > 0;

    public override void Start()
    {
        var buckets = new BucketSet(
            new BucketOptions { R = QuorumSize.Of(r), W = QuorumSize.Of(w), Timeout = RequestTimeout });
        _replica = new QuorumReplica(new QuorumReplicaOptions(Self.Id, ++_incarnation, Cluster, buckets) { TreeBits = 2, ExchangeEvery = Never }, _disk);
        _replica.Install(_now, Ring, _outbox);
    }

    public override void Submit(string? value) => _replica.Submit(
        _now,
        value is null ? new QuorumRequest(Key, QuorumOperation.Get, Tag: null)
            : new QuorumRequest(Key, QuorumOperation.Put, value) { Value = Encoding.UTF8.GetBytes(value), Context = _lastRead },
        _outbox);

    public override void Receive(object envelope) => _replica.Receive(_now, (QuorumEnvelope)envelope, _outbox);

    public override void Tick() => _replica.Tick(_now = new Moment(Math.Max(_now.Elapsed, _replica.NextWake), Wall: 0), _outbox);

    public override IReadOnlyList<Output> TakeOutputs()
    {
        // Drop anti-entropy messages, for which Describe returns null. They would repair the effects of the messages that the student
        // drops.
        List<Output> outputs = [];
        foreach (var envelope in _outbox.Messages)
        {
            if (QuorumText.Describe(envelope, Ring) is { } message)
                outputs.Add(new Output(envelope.To, message.Text, envelope));
        }

        foreach (var (request, outcome) in _outbox.Completions)
        {
            _lastRead = outcome.Context ?? _lastRead;
            outputs.Add(Reply(request.Tag, outcome.Kind, () => QuorumText.Describe(outcome.Siblings)));
        }

        _outbox.Clear();
        return outputs;
    }

    public override string Summarize(IReadOnlyList<PlaygroundNode> all)
    {
        var copies = all.Cast<QuorumNode>().Select(node => node._disk.Record?.Object).OfType<VersionedObject>().ToList();
        if (DescribeConflict(copies) is { } conflict)
            return conflict;

        var reach = copies.SelectMany(copy => copy.Siblings)
            .CountBy(sibling => QuorumText.Describe([sibling]), StringComparer.Ordinal)
            .Select(each => $"{each.Key} is on {each.Value} of 3 disks, so "
                + (each.Value + r > 3 ? $"every read of {r} meets it." : $"a read of {r} can miss it."));
        return string.Join(' ', reach);
    }

    /// <summary>Writes conflict if both would survive a merge of all disks, even before any one disk has both.</summary>
    private static string? DescribeConflict(List<VersionedObject> copies)
    {
        if (copies.Count == 0)
            return null;
        var merged = copies.Aggregate((left, right) => left.Merge(right));
        if (merged.SiblingCount < 2)
            return null;

        var fate = copies.Exists(copy => copy.SiblingCount > 1)
            ? "They are kept as siblings until a client reads them and writes again."
            : "They become siblings when they meet on a disk.";
        return $"Conflict: {QuorumText.Describe(merged.Siblings)} are concurrent, because no writer saw another's value. {fate}";
    }

    /// <summary>An in-memory store for one key. It keeps no hints, because every node is a primary of that key.</summary>
    private sealed class OneObject : IQuorumStore
    {
        public QuorumRecord? Record { get; private set; }

        public long DurableCommit { get; private set; }

        public QuorumMeta Meta { get; private set; } = QuorumMeta.New;

        public IReadOnlyDictionary<ReplicaId, long> Hints { get; } = new Dictionary<ReplicaId, long>();

        public QuorumRecord? Load(ReplicaId? hintFor, QuorumKey key, out long commit)
        {
            commit = DurableCommit;
            return Record;
        }

        public long Save(ReplicaId? hintFor, QuorumKey key, QuorumRecord? record)
        {
            Record = record;
            return ++DurableCommit;
        }

        public long SaveMeta(QuorumMeta meta)
        {
            Meta = meta;
            return ++DurableCommit;
        }

        public IReadOnlyList<KeyValuePair<QuorumKey, QuorumRecord>> Scan(
            ReplicaId? hintFor, ulong firstHash, ulong lastHash, QuorumKey? after, int limit, out long commit) =>
            Load(hintFor, Key, out commit) is { } record && after is null && firstHash <= Key.Hash && Key.Hash <= lastHash ? [new(Key, record)] : [];
    }
}
