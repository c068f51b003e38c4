using System.Runtime.CompilerServices;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Quorum.Replication;
using ActorDist.Cluster.Quorum.Reports;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using Akka.Actor;
using Google.Protobuf;
using static ActorDist.Cluster.Quorum.Reports.QuorumReportProtocol;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>The quorum store's objects: what all replicas that answer have of each, hints among it, merged.</summary>
/// <param name="system">The node's actor system.</param>
/// <param name="engine">The node's engine.</param>
/// <param name="directory">Tells which address has which disk.</param>
internal sealed class ObjectPart(ActorSystem system, QuorumEngine engine, NodeDirectory directory) : IBackupPart
{
    /// <summary>Objects that this node may hold for those who are to have them, before it takes more.</summary>
    private const long MostWaiting = 5_000;

    private const int Attempts = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);
    private readonly NodeSurvey _survey = new(system, QuorumReporter.Name);

    /// <summary>Replicas that cannot be asked now.</summary>
    public IReadOnlyList<string> Missing
    {
        get
        {
            var nodes = ReplicaNodes.ByDisk(directory.Nodes);
            return [.. Ring.Members.Where(member => !nodes.ContainsKey(member.Id) || (member.Id != engine.Node.Id && !engine.IsReachable(member.Id))).Select(member => member.Name)];
        }
    }

    private ReplicaRing Ring => engine.Replica?.Ring ?? ReplicaRing.Empty;

    /// <inheritdoc/>
    public int RestoresAtOnce => 256;

    /// <inheritdoc/>
    public async IAsyncEnumerable<Schema.Entry> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        var missing = Missing;
        var sources = ReplicaNodes.ByDisk(directory.Nodes)
            .Where(node => Ring.IndexOf(node.Key) >= 0 && !missing.Contains(node.Value.Name, StringComparer.Ordinal))
            .Select(node => new Source(node.Value, HintFor: null)).ToList();
        await Task.WhenAll(sources.Select(FillAsync));
        var hints = sources.SelectMany(source => source.Targets.Select(target => new Source(source.Node, target))).ToList();
        sources.AddRange(hints);
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            await Task.WhenAll(sources.Where(source => source is { IsLast: false, Page.Count: 0 }).Select(FillAsync));
            var heads = sources.Where(source => source.Page.Count > 0).ToList();
            if (heads.Count == 0)
                yield break;
            var key = heads.Min(source => source.Page.Peek().Key);
            VersionedObject? merged = null;
            foreach (var source in heads.Where(source => source.Page.Peek().Key.Equals(key)))
                merged = VersionedObject.Merge(merged, source.Page.Dequeue().Object);
            yield return new Schema.Entry { Object = new Schema.Object { Key = key.Text, Value = UnsafeByteOperations.UnsafeWrap(VersionedObjectEncoding.Encode(merged!)) } };
        }
    }

    /// <inheritdoc/>
    public bool Has(Schema.Entry entry) => entry.Object is not null;

    /// <inheritdoc/>
    public void Check(Schema.Entry entry) => Decode(entry);

    /// <inheritdoc/>
    public async Task<bool> RestoreAsync(Schema.Entry entry, BackupOrigin origin, CancellationToken cancellation)
    {
        var (key, value) = Decode(entry);
        var (fault, waiting) = await engine.CallAsync((on, _) => (on.Restore(key, value), on.Hints.Values.Sum()));
        if (fault is not null)
            throw new BackupException($"Object {key} cannot be written: {fault}.");
        if (waiting > MostWaiting)
            await SettleAsync(MostWaiting / 2, cancellation);
        return true;
    }

    /// <summary>Waits until no more objects than these are on their way to the replicas that can be reached.</summary>
    public async Task SettleAsync(long most, CancellationToken cancellation)
    {
        while (await engine.CallAsync((on, _) => on.Hints.Where(hint => on.IsReachable(hint.Key)).Sum(hint => hint.Value)) > most)
            await Task.Delay(Pause, cancellation);
    }

    private static (QuorumKey Key, VersionedObject Value) Decode(Schema.Entry entry) =>
        (new QuorumKey(entry.Object.Key), VersionedObjectEncoding.Decode(entry.Object.Value.Span));

    private async Task FillAsync(Source source)
    {
        for (var attempt = 1; attempt <= Attempts; attempt++)
        {
            if (await _survey.AskAsync<Objects>(source.Node, new ListObjects(source.HintFor, source.After)) is not { } objects)
                continue;
            foreach (var held in objects.Page)
                source.Page.Enqueue(held);
            source.IsLast = objects.IsLast;
            source.Targets = objects.Targets;
            if (objects.Page.Count > 0)
                source.After = objects.Page[^1].Key.Text;
            return;
        }

        throw new BackupException($"{source.Node.Name} does not answer any more. Try again; where it is down, the others do without it.");
    }

    /// <summary>What a node keeps for itself or for another replica, page by page.</summary>
    private sealed record Source(NodeDescription Node, ReplicaId? HintFor)
    {
        public Queue<QuorumProtocol.KeyedObject> Page { get; } = [];

        public string After { get; set; } = "";

        public bool IsLast { get; set; }

        public IReadOnlyList<ReplicaId> Targets { get; set; } = [];
    }
}
