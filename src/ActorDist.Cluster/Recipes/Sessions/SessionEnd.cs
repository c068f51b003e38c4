using System.Text;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>Gives up what ended sessions hold. Doing it twice, or at two nodes at once, changes nothing more.</summary>
internal sealed class SessionEnd(IConsensus consensus, NodeEventLog events)
{
    private const int Page = 128;

    private static readonly string[] KindsWithSessions =
    [
        ElectionMachine.KindName, PartitionMachine.KindName, GroupMachine.KindName, DoubleBarrierMachine.KindName,
        WorkQueueMachine.KindName, SemaphoreMachine.KindName, ReadWriteLockMachine.KindName, LockMachine.KindName,
    ];

    private static readonly TimeSpan ScanOnClose = TimeSpan.FromSeconds(1);
    private static readonly byte[] Read = new RecipeCommand(RecipeOperation.Get).Encode();

    /// <summary>The sessions of a group; null where no quorum answered.</summary>
    public async Task<SessionGroupState?> ReadAsync(string group)
    {
        var answer = await consensus.ExecuteAsync(KeyOf(group), Read, new OperationOptions(ReadMode.Linearizable));
        return answer.Outcome.Kind == OutcomeKind.Done
            ? RecipeMachine<SessionGroupState>.StateOf(RecipeReply.Decode(answer.Outcome.Reply).Data)
            : null;
    }

    /// <summary>Sends a command to a group.</summary>
    public async Task<RecipeReply?> ExecuteAsync(string group, RecipeCommand command)
    {
        var answer = await consensus.ExecuteAsync(KeyOf(group), command.Encode(), default);
        return answer.Outcome.Kind == OutcomeKind.Done ? RecipeReply.Decode(answer.Outcome.Reply) : null;
    }

    /// <summary>Has every recipe that an ended session attached give up what it holds there.</summary>
    /// <returns>Whether all have; what remains is the sweeper's.</returns>
    public async Task<bool> EvictAsync(SessionId id) =>
        await ReadAsync(id.Group) is { } group && (group.Find(id.Number) is not { } session || await EvictAsync(id, session));

    /// <inheritdoc cref="EvictAsync(SessionId)"/>
    public async Task<bool> EvictAsync(SessionId id, Session session)
    {
        if (!session.HasEnded)
            throw new InvalidOperationException($"session {id} has not ended");
        var listed = session.Keys.Select(key => new RegisterKey(key)).Where(key => KindsWithSessions.Contains($"{key.Kind}", StringComparer.Ordinal));
        return Array.TrueForAll(await Task.WhenAll(listed.Select(key => EvictAsync(id, key))), isDone => isDone);
    }

    /// <summary>Evicts a session that a client has closed. The client is waiting, so a long scan is left to the sweeper.</summary>
    public async Task EvictClosedAsync(SessionId id)
    {
        if ((await ReadAsync(id.Group))?.Find(id.Number) is not { } session || !await EvictAsync(id, session) || !session.HasUnlistedKeys)
            return;
        using var limit = new CancellationTokenSource(ScanOnClose);
        await ScanAsync([id], limit.Token);
    }

    /// <summary>Evicts ended sessions from every recipe in the cluster. Returns false if the scan was incomplete.</summary>
    public async Task<bool> ScanAsync(IReadOnlyList<SessionId> sessions, CancellationToken cancellation)
    {
        var isComplete = true;
        try
        {
            foreach (var kind in KindsWithSessions)
            {
                for (var after = ""; await consensus.ListAsync(kind, after, Page) is [.., var last] page; after = last.Text[(kind.Length + 1)..])
                {
                    if (cancellation.IsCancellationRequested)
                        return false;
                    isComplete &= Array.TrueForAll(await Task.WhenAll(page.Select(key => EvictIfPresentAsync(sessions, key))), isDone => isDone);
                }
            }
        }
        catch (QuorumUnavailableException)
        {
            return false;
        }

        return isComplete;
    }

    /// <summary>Every recipe stores session IDs as text. A false match only costs an eviction that changes nothing.</summary>
    private async Task<bool> EvictIfPresentAsync(IReadOnlyList<SessionId> sessions, RegisterKey key)
    {
        var read = (await consensus.ExecuteAsync(key, Read, new OperationOptions(ReadMode.Linearizable))).Outcome;
        var isDone = read.Kind == OutcomeKind.Done;
        foreach (var id in sessions.Where(id => read.Reply.Span.IndexOf(Encoding.UTF8.GetBytes($"{id}")) >= 0))
            isDone &= await EvictAsync(id, key);
        return isDone;
    }

    private async Task<bool> EvictAsync(SessionId id, RegisterKey key)
    {
        var outcome = (await consensus.ExecuteAsync(key, new RecipeCommand(RecipeOperation.Evict) { Session = $"{id}" }.Encode(), default)).Outcome;
        var isDone = outcome.Kind == OutcomeKind.Done && RecipeReply.Decode(outcome.Reply).Status != RecipeStatus.Full;
        if (isDone && events.TakesSample(EventKind.RecipeReleased))
            events.Record(EventKind.RecipeReleased, key.Text, detail: $"session {id} has ended");
        return isDone;
    }

    private static RegisterKey KeyOf(string group) => new(SessionMachine.KindName, group);
}
