using ActorDist.Cluster.Membership;
using Akka.Actor;
using static ActorDist.Cluster.Backups.Snapshots.KeyedWriteRequest.Types;

namespace ActorDist.Cluster.Backups.Snapshots;

/// <summary>The coordinator's side of <see cref="KeyedWrites"/>.</summary>
internal sealed class KeyedWriteWatch(ActorSystem system, NodeDirectory directory, KeyedWrites writes)
{
    private static readonly TimeSpan RenewInterval = TimeSpan.FromSeconds(1);

    private readonly NodeSurvey _survey = new(system, KeyedWriteActor.Name);

    /// <summary>Runs <paramref name="readAsync"/> while all nodes announce their keyed writes to the snapshot.</summary>
    /// <returns>
    /// The names of the members that took no part, because they did not answer or joined. Null if another node may have written without
    /// announcing it: it is too old, or stopped answering or restarted midway.
    /// </returns>
    public async Task<IReadOnlyList<string>?> RunAsync(StoreSnapshot snapshot, Func<Task> readAsync)
    {
        var members = Members();
        var found = await Task.WhenAll(directory.Nodes.Select(
            async node => (Node: node, Identity: await _survey.AskAsync<ActorIdentity>(node, new Identify(0)))));
        if (found.Any(one => one.Identity is { Subject: null }))
        {
            await readAsync();
            return null;
        }

        var (id, nodes) = (Guid.NewGuid().ToString("N"), found.Where(one => one.Identity is not null).ToList());
        using var timer = new PeriodicTimer(RenewInterval);
        writes.Snapshots[id] = snapshot;
        try
        {
            _ = RenewAsync();
            var areDrained = await AllAgreeAsync(Step.Watch);
            await readAsync();
            members.UnionWith(Members());
            members.ExceptWith(nodes.Select(one => (one.Node.Address, one.Node.Name)));
            if (!areDrained || !await AllAgreeAsync(Step.Renew))
                return null;
            return [.. members.Select(member => member.Name)];
        }
        finally
        {
            writes.Snapshots.TryRemove(id, out _);
            foreach (var (_, identity) in nodes)
                identity!.Subject.Tell(new KeyedWriteRequest { Id = id, Step = Step.Close }, ActorRefs.NoSender);
        }

        async Task<bool> AllAgreeAsync(Step step) => nodes.Count == (await _survey.AskAsync<SnapshotReply>(
            nodes.Select(one => one.Node), new KeyedWriteRequest { Id = id, Step = step }, KeyedWriteActor.Lease))
            .Count(reply => reply.Error.Length == 0);

        // Renews the lease. Only the replies to the final renewal need checking, because an expired lease cannot be renewed.
        async Task RenewAsync()
        {
            while (await timer.WaitForNextTickAsync())
                _ = AllAgreeAsync(Step.Renew);
        }
    }

    private HashSet<(string Address, string Name)> Members() => [.. directory.Nodes.Select(node => (node.Address, node.Name))];
}
