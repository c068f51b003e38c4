using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.Recipes.Queueing;
using ActorDist.Core.Recipes.Sessions;
using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Encoding;
using Xunit;
using static ActorDist.Core.Recipes.RecipeOperation;

namespace ActorDist.Core.Tests.Recipes;

/// <summary>A recipe that is filled to its last byte keeps working and can be emptied.</summary>
public sealed class FullRecipeTests
{
    private static readonly string LongSession = new string('s', SessionId.MaxBytes - 2) + ".1";

    [Theory]
    [InlineData(0)]
    [InlineData(85)]
    [InlineData(RecipeLimits.MaxDataBytes)]
    public void A_full_work_queue_can_be_drained(int size)
    {
        var queue = new RecipeRegister<QueueState>(new WorkQueueMachine());
        var jobs = Fill(queue, size, (_, bytes) => new(Put) { Data = new byte[bytes], Limit = 1 });
        queue = Aged(queue, new WorkQueueMachine());
        var failed = Ok(queue.Do(new(Take) { Session = LongSession }));
        Ok(queue.Do(new(Reject) { Token = failed.Token }));
        Ok(queue.Do(new(Requeue) { Number = failed.Number }));
        foreach (var workers in Enumerable.Range(0, jobs).Chunk(16))
        {
            foreach (var taken in workers.Select(_ => Ok(queue.Do(new(Take) { Session = LongSession }))).ToArray())
                Ok(queue.Do(new(Acknowledge) { Token = taken.Token }));
        }

        Assert.True(queue.State.IsEmpty);
    }

    [Fact]
    public void A_work_queue_stored_without_reserve_is_unblocked_by_dropping_a_job()
    {
        var state = new QueueState();
        state.ItemList.AddRange(Enumerable.Range(1, 68).Select(id => new QueueItem(id, new byte[id < 68 ? 960 : 670], Limit: 1)));
        var content = RecipeEncoding.Encode(state, static (QueueState value, ref SpanWriter writer) =>
        {
            writer.Byte(1);
            value.Write(ref writer);
        });
        var queue = new RecipeRegister<QueueState>(new WorkQueueMachine(), new RegisterState(68, -1, exists: true, content, []));
        Assert.Equal(RecipeStatus.Full, queue.Do(new(Take) { Session = "s.1" }).Status);
        Ok(queue.Do(new(Drop) { Number = 68 }));
        Assert.Equal(RecipeStatus.NotFound, queue.Do(new(Drop) { Number = 67 }).Status);
        Assert.Equal(1, Ok(queue.Do(new(Take) { Session = "s.1" })).Number);
    }

    [Theory]
    [InlineData(Release)]
    [InlineData(Evict)]
    public void The_writer_of_a_full_lock_can_leave(RecipeOperation leave)
    {
        var register = new RecipeRegister<GrantState>(new ReadWriteLockMachine());
        Ok(register.Do(new(Acquire) { Session = "w.1", Number = 1 }));
        var readers = Fill(register, 400, (i, bytes) => new(Acquire) { Session = "r.1", Name = $"{i}", Data = new byte[bytes] });
        register = Aged(register, new ReadWriteLockMachine());
        Ok(register.Do(new(leave) { Session = "w.1" }));
        Assert.Equal(readers, register.State.Holders.Count);
    }

    [Fact]
    public void The_owner_of_a_full_partition_can_leave()
    {
        var register = new RecipeRegister<PartitionState>(new PartitionMachine());
        string[] items = [.. Enumerable.Range(0, RecipeLimits.MaxPartitionItems).Select(i => $"{i:D46}")];
        Fill(register, 0, (i, _) => new(Join) { Session = LongSession, Name = $"{i:D64}", Items = items });
        Ok(Aged(register, new PartitionMachine()).Do(new(Leave) { Session = LongSession, Name = $"{0:D64}" }));
    }

    [Fact]
    public void Sessions_that_use_many_locks_do_not_block_their_group()
    {
        var group = new RecipeRegister<SessionGroupState>(new SessionMachine());
        var sessions = Enumerable.Range(0, RecipeLimits.MaxSessions)
            .Select(_ => Ok(group.Do(new(Open) { Number = RecipeLimits.MaxLease, Name = new string('o', 64) })).Token).ToArray();
        for (var i = 0; i < 600; i++)
            Ok(group.Do(new(Attach) { Number = sessions[i < 400 ? 0 : i % sessions.Length], Name = $"lock/{i:D170}" }));
        group = Aged(group, new SessionMachine());
        Assert.All(sessions, session => Assert.Equal(1, Ok(group.Do(new(Renew) { Items = [$"{session}"] })).Number));
    }

    [Fact]
    public void A_renewal_whose_reply_could_not_be_stored_is_rejected() => Assert.Throws<FormatException>(() => new SessionMachine().IsRead(
        new RecipeCommand(Renew) { Items = [.. Enumerable.Repeat($"{long.MaxValue}", RecipeLimits.MaxRenewals)] }.Encode()));

    /// <summary>Adds entries until the recipe is full, then smaller and smaller ones. Returns how many fit.</summary>
    private static int Fill<TState>(RecipeRegister<TState> register, int size, Func<int, int, RecipeCommand> entry)
        where TState : class, IRecipeState<TState>, new()
    {
        var count = 0;
        foreach (var bytes in (int[])[size, size / 8, 0])
        {
            while (register.Do(entry(count, bytes)).Status != RecipeStatus.Full)
                Assert.InRange(++count, 1, RecipeLimits.MaxQueueItems);
        }

        return count;
    }

    /// <summary>The same content at a version whose tokens have the longest encoding.</summary>
    private static RecipeRegister<TState> Aged<TState>(RecipeRegister<TState> register, RecipeMachine<TState> machine)
        where TState : class, IRecipeState<TState>, new() =>
        new(machine, new RegisterState(1L << 60, -1, exists: true, register.Register.Content, []));

    private static RecipeReply Ok(RecipeReply reply)
    {
        Assert.Equal(RecipeStatus.Ok, reply.Status);
        return reply;
    }
}
