using ActorDist.Cluster.Events;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;

namespace ActorDist.Cluster.Recipes.Sessions;

/// <summary>Releases everything that ended sessions hold. It is idempotent, and safe to run on several nodes at once.</summary>
internal sealed class SessionEnd(IConsensus consensus, NodeEventLog events)
{
    private const int Page = 128;

    private static readonly IStateMachine[] MachinesWithSessions =
    [
        new ElectionMachine(), new PartitionMachine(), new GroupMachine(), new DoubleBarrierMachine(),
        new WorkQueueMachine(), new SemaphoreMachine(), new ReadWriteLockMachine(), new LockMachine(),
    ];

    private static readonly TimeSpan ScanOnClose = TimeSpan.FromSeconds(1);
    private static readonly byte[] Read = new RecipeCommand(RecipeOperation.Get).Encode();

    /// <summary>The sessions that hold, or wait for, something in a register.</summary>
    /// <exception cref="FormatException">The content is damaged.</exception>
    public static IEnumerable<string> SessionsIn(IStateMachine machine, ReadOnlyMemory<byte> content) => (machine switch
    {
        RecipeMachine<GrantState> when RecipeMachine<GrantState>.StateOf(content) is var grants =>
            grants.Holders.Concat(grants.Waiters).Select(contender => contender.Session),
        RecipeMachine<RosterState> => RecipeMachine<RosterState>.StateOf(content).Attendees.Select(attendee => attendee.Session),
        RecipeMachine<PartitionState> => RecipeMachine<PartitionState>.StateOf(content).Members.Select(member => member.Session),
        RecipeMachine<QueueState> => RecipeMachine<QueueState>.StateOf(content).Items.Select(item => item.Session),
        _ => [],
    }).Where(session => session.Length > 0).Distinct(StringComparer.Ordinal);

    /// <summary>The sessions of a group; null if no quorum answered.</summary>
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

    /// <summary>Evicts an ended session from all its attached recipes.</summary>
    /// <returns>Whether all evictions succeeded. The sweeper retries the rest.</returns>
    public async Task<bool> EvictAsync(SessionId id) =>
        await ReadAsync(id.Group) is { } group && (group.Find(id.Number) is not { } session || await EvictAsync(id, session));

    /// <inheritdoc cref="EvictAsync(SessionId)"/>
    public async Task<bool> EvictAsync(SessionId id, Session session)
    {
        if (!session.HasEnded)
            throw new InvalidOperationException($"session {id} has not ended");
        var listed = session.Keys.Select(key => new RegisterKey(key))
            .Where(key => Array.Exists(MachinesWithSessions, machine => key.Kind.SequenceEqual(machine.Kind)));
        return Array.TrueForAll(await Task.WhenAll(listed.Select(key => EvictAsync(id, key))), isDone => isDone);
    }

    /// <summary>Evicts a session that a client has closed. The client is waiting, so a long scan is left to the sweeper.</summary>
    public async Task EvictClosedAsync(SessionId id)
    {
        if ((await ReadAsync(id.Group))?.Find(id.Number) is not { } session || !await EvictAsync(id, session) || !session.HasUnlistedKeys)
            return;
        using var limit = new CancellationTokenSource(ScanOnClose);
        await ScanAsync(limit.Token);
    }

    /// <summary>Evicts ended and forgotten sessions from every recipe in the cluster. Returns false if the scan was incomplete.</summary>
    public async Task<bool> ScanAsync(CancellationToken cancellation)
    {
        var isComplete = true;
        try
        {
            foreach (var machine in MachinesWithSessions)
            {
                var kind = machine.Kind;
                for (var after = ""; await consensus.ListAsync(kind, after, Page) is [.., var last] page; after = last.Text[(kind.Length + 1)..])
                {
                    if (cancellation.IsCancellationRequested)
                        return false;
                    isComplete &= Array.TrueForAll(await Task.WhenAll(page.Select(key => EvictEndedAsync(machine, key))), isDone => isDone);
                }
            }
        }
        catch (QuorumUnavailableException)
        {
            return false;
        }

        return isComplete;
    }

    /// <summary>
    /// Evicts ended sessions from a recipe. A session that is missing after the recipe was read counts as ended, because sessions are
    /// opened before use and never revive.
    /// </summary>
    private async Task<bool> EvictEndedAsync(IStateMachine machine, RegisterKey key)
    {
        var read = (await consensus.ExecuteAsync(key, Read, new OperationOptions(ReadMode.Linearizable))).Outcome;
        if (read.Kind != OutcomeKind.Done)
            return false;
        var content = RecipeReply.Decode(read.Reply).Data;
        if (machine is WorkQueueMachine
            && RecipeMachine<QueueState>.StateOf(content).Items.FirstOrDefault(item => item.HasCompactLease) is { } job)
        {
            return await ReturnIfOrphanedAsync(key, job, read.Version!.Value);
        }

        var isDone = true;
        var sessions = SessionsIn(machine, content).Select(session => SessionId.Parse(session));
        foreach (var ids in sessions.GroupBy(id => id.Group, StringComparer.Ordinal))
        {
            if (await ReadAsync(ids.Key) is not { } group)
                return false;
            foreach (var id in ids.Where(id => group.Find(id.Number) is not { HasEnded: false }))
                isDone &= await EvictAsync(id, key);
        }

        return isDone;
    }

    /// <summary>
    /// Returns a job to its queue if no live session holds its compact lease. Such a lease does not name its session, so all sessions are
    /// checked.
    /// </summary>
    private async Task<bool> ReturnIfOrphanedAsync(RegisterKey queue, QueueItem job, long version)
    {
        for (var name = ""; await consensus.ListAsync(SessionMachine.KindName, name, 1) is [var key];)
        {
            name = key.Text[(SessionMachine.KindName.Length + 1)..];
            if (await ReadAsync(name) is not { } group)
                return false;
            var users = group.Sessions.Where(one => one.HasUnlistedKeys || one.Keys.Contains(queue.Text, StringComparer.Ordinal));
            if (users.Any(user => !user.HasEnded && job.IsLeasedTo($"{new SessionId(name, user.Number)}")))
                return true;
        }

        var reject = new RecipeCommand(RecipeOperation.Reject) { Token = version };
        return (await consensus.ExecuteAsync(queue, reject.Encode(), default)).Outcome.Kind == OutcomeKind.Done;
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
