using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Registers.Replication;
using ActorDist.Cluster.Replicas;
using ActorDist.Core.Consensus;
using Akka.Actor;
using static ActorDist.Cluster.Backups.Snapshots.SnapshotRequest.Types;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>
/// Takes a snapshot of all registers: the disks of a majority at one instant, as a power failure would have left them.
/// <para>
/// Each replica stops syncing and opens a view of its disk. When a majority has, the coordinator releases them, and each confirms that it
/// has not synced since. So all views were current at the instant between the two rounds. A replica ends its barrier by itself after
/// <see cref="ReplicaEngine.MaxHoldMs"/>, which can fail an attempt but cannot make a snapshot inconsistent.
/// </para>
/// </summary>
internal sealed class RegisterSnapshots(ActorSystem system, ReplicaEngine engine, NodeDirectory directory)
{
    private const int Attempts = 5;
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Lets writes catch up between two barriers.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly NodeSurvey _survey = new(system, SnapshotActor.Name);

    /// <summary>Calls <paramref name="onCut"/> once the snapshot's instant has passed, and then writes every register.</summary>
    /// <exception cref="BackupException">No majority took part to the end.</exception>
    public async Task ReadAsync(Action<Schema.Entry> write, Action? onCut, CancellationToken cancellation)
    {
        for (var attempt = 1; ; attempt++)
        {
            var replicas = engine.Replica!.Configuration;
            var found = await Task.WhenAll(ReplicaNodes.ByDisk(directory.Nodes).Where(node => replicas.IndexOf(node.Key) >= 0)
                .Select(async node => (Node: node.Value, Identity: await _survey.AskAsync<ActorIdentity>(node.Value, new Identify(0)))));
            var answering = found.Where(one => one.Identity?.Subject is not null).ToList();
            var nodes = answering.ConvertAll(one => one.Node);

            var id = Guid.NewGuid().ToString("N");
            List<string> errors = [.. replicas.Members.Select(member => member.Name)
                .Except(nodes.Select(node => node.Name), StringComparer.Ordinal).Select(name => $"{name}: no answer")];
            try
            {
                if (IsMajority(replicas, nodes) && await CutAsync(id, replicas, nodes, errors) is { } cut)
                {
                    onCut?.Invoke();
                    await SnapshotMerge.RunAsync([.. cut.Select(node => PagesOf(node, id))], write, cancellation);
                    return;
                }
            }
            finally
            {
                foreach (var (_, identity) in answering)
                    identity!.Subject.Tell(new SnapshotRequest { Id = id, Step = Step.Close }, ActorRefs.NoSender);
            }

            if (attempt == Attempts)
                throw new BackupException($"A snapshot requires a majority of the replicas ({string.Join("; ", errors)}). Try again.");
            await Task.Delay(Pause, cancellation);
        }
    }

    private static bool IsMajority(Configuration replicas, IEnumerable<NodeDescription> nodes) =>
        replicas.IsMajority(nodes.Aggregate(0u, (votes, node) => votes | (1u << replicas.IndexOf(ReplicaNodes.IdOf(node)))));

    /// <summary>Returns a majority whose views show the same instant, or null.</summary>
    private async Task<List<NodeDescription>?> CutAsync(string id, Configuration replicas, List<NodeDescription> nodes, List<string> errors)
    {
        var hold = new SnapshotRequest { Id = id, Step = Step.Hold, Cluster = engine.Cluster, Epoch = replicas.Epoch };
        if (await MajorityAsync(nodes.ConvertAll(node => AskAsync(node, hold))) is not { } held)
            return null;

        // Release all replicas, but count only those that confirmed the hold. The others may have opened their views too late.
        var released = nodes.ToDictionary(node => node, node => AskAsync(node, new SnapshotRequest { Id = id, Step = Step.Release }));
        return await MajorityAsync(held.ConvertAll(node => released[node]));

        async Task<(NodeDescription, string)> AskAsync(NodeDescription node, SnapshotRequest request) =>
            (node, (await _survey.AskAsync<SnapshotReply>(node, request, ReplyTimeout))?.Error ?? "no answer");

        async Task<List<NodeDescription>?> MajorityAsync(List<Task<(NodeDescription, string)>> replies)
        {
            List<NodeDescription> agreed = [];
            await foreach (var reply in Task.WhenEach(replies))
            {
                var (node, error) = await reply;
                if (error.Length == 0)
                    agreed.Add(node);
                else
                    errors.Add($"{node.Name}: {error}");
                if (IsMajority(replicas, agreed))
                    return agreed;
            }

            return null;
        }
    }

    private SnapshotMerge.Source PagesOf(NodeDescription node, string id) => new(node.Name, async page =>
    {
        var read = new SnapshotRequest { Id = id, Step = Step.Read, Page = page };
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            if (await _survey.AskAsync<SnapshotReply>(node, read, ReplyTimeout) is { } reply)
                return reply;
        }

        return new SnapshotReply { Error = "it stopped answering" };
    });
}
