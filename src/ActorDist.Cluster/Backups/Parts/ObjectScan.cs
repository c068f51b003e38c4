using System.Runtime.CompilerServices;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using static ActorDist.Cluster.Quorum.Reports.QuorumReportProtocol;

namespace ActorDist.Cluster.Backups.Parts;

/// <summary>One pass over the quorum store in key order. It merges the objects and the hints of all reachable replicas.</summary>
/// <param name="survey">Asks the replicas.</param>
/// <param name="registers">Has the replica set. The quorum store's own copy lags, and is empty just after a start.</param>
/// <param name="nodes">The replicas' addresses.</param>
/// <param name="only">The one key to read, or empty for all.</param>
/// <param name="onSkipped">Gets the name of each replica that is not read.</param>
internal sealed class ObjectScan(NodeSurvey survey, ReplicaEngine registers, ReachableNodes nodes, string only, Action<string>? onSkipped)
{
    private const int Attempts = 5;
    private static readonly TimeSpan PageTimeout = TimeSpan.FromSeconds(10);

    private List<Source> _objects = [];
    private List<Source> _hints = [];
    private long _epoch;
    private string _lastKey = "";

    private Configuration Replicas => registers.Replica!.Configuration;

    public async IAsyncEnumerable<QuorumProtocol.KeyedObject> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        while (true)
        {
            cancellation.ThrowIfCancellationRequested();
            await RefillAsync();
            if (_epoch != Replicas.Epoch)
            {
                await OpenAsync();
                continue;
            }

            var heads = _objects.Concat(_hints).Where(source => source.Page.Count > 0).ToList();
            if (heads.Count == 0)
                yield break;
            var key = heads.Min(source => source.Page.Peek().Key);
            VersionedObject? merged = null;
            foreach (var source in heads.Where(source => source.Page.Peek().Key.Equals(key)))
                merged = VersionedObject.Merge(merged, source.Page.Dequeue().Object);
            _lastKey = key.Text;
            yield return new(key, merged!);
        }
    }

    private static bool IsDrained(Source source) => source is { IsLast: false, Page.Count: 0 };

    /// <summary>Finds the sources, at the start and after each step of a replica change, which moves objects.</summary>
    private async Task OpenAsync()
    {
        var (replicas, reachable) = (Replicas, nodes.ByDisk());
        foreach (var skipped in replicas.Members.Where(member => !reachable.ContainsKey(member.Id)))
            onSkipped?.Invoke(skipped.Name);
        _epoch = replicas.Epoch;
        _objects = [.. reachable.Where(node => replicas.IndexOf(node.Key) >= 0).Select(node => SourceOf(node.Value, hintFor: null))];
        await Task.WhenAll(_objects.Select(FillAsync));
        _hints = [.. _objects.SelectMany(source => source.Targets.Select(target => SourceOf(source.Node, target)))];
        DiscardObjectPages();
    }

    private async Task RefillAsync()
    {
        if (_hints.Exists(IsDrained))
        {
            await Task.WhenAll(_hints.Where(IsDrained).Select(FillAsync));
            DiscardObjectPages();
        }

        await Task.WhenAll(_objects.Where(IsDrained).Select(FillAsync));
    }

    /// <summary>
    /// Discards the buffered object pages, so that they are read again after the hints. A hint is deleted once its target has the object,
    /// so reading in the other order could miss both copies.
    /// </summary>
    private void DiscardObjectPages() => _objects = _objects.ConvertAll(source => SourceOf(source.Node, hintFor: null));

    private Source SourceOf(NodeDescription node, ReplicaId? hintFor) => new(node, hintFor) { After = _lastKey };

    private async Task FillAsync(Source source)
    {
        for (var attempt = 1; attempt <= Attempts; attempt++)
        {
            if (await ReadPageAsync(source) is not { } objects)
                continue;
            foreach (var held in objects.Page)
                source.Page.Enqueue(held);
            source.IsLast = objects.IsLast;
            source.Targets = objects.Targets;
            if (objects.Page.Count > 0)
                source.After = objects.Page[^1].Key.Text;
            return;
        }

        throw new BackupException($"{source.Node.Name} stopped answering. Start the backup again: it skips nodes that are down.");
    }

    /// <summary>The source's next page, with its large object. Null if a reply was lost.</summary>
    private async Task<Objects?> ReadPageAsync(Source source)
    {
        var objects = await survey.AskAsync<Objects>(
            source.Node, new ListObjects(source.HintFor, source.After, only), PageTimeout);
        if (objects?.Large is not { } large)
            return objects;
        var encoded = new byte[large.Length];
        for (var offset = 0; offset < encoded.Length;)
        {
            if (await survey.AskAsync<Slice>(source.Node, new ReadSlice(large.Id, offset), PageTimeout) is not { Bytes.IsEmpty: false } slice)
                return null;
            slice.Bytes.CopyTo(encoded.AsMemory(offset));
            offset += slice.Bytes.Length;
        }

        return objects with { Page = [.. objects.Page, new(large.Key, VersionedObjectEncoding.DecodeInPlace(encoded))] };
    }

    /// <summary>A paged cursor over a node's own objects, or over its hints for one replica.</summary>
    private sealed record Source(NodeDescription Node, ReplicaId? HintFor)
    {
        public Queue<QuorumProtocol.KeyedObject> Page { get; } = [];

        public string After { get; set; } = "";

        public bool IsLast { get; set; }

        public IReadOnlyList<ReplicaId> Targets { get; set; } = [];
    }
}
