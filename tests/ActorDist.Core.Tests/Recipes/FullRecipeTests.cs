using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Gathering;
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

    [Theory]
    [InlineData(60)]
    [InlineData(900)]
    public void A_work_queue_stored_without_reserve_delivers_every_job(int size)
    {
        var queue = FilledToTheLastByte(size);
        var jobs = queue.State.Items.Select(item => (item.Id, item.Data.Length)).ToArray();
        var lost = Ok(queue.Do(new(Take) { Session = "s.1" }));
        Assert.Equal(RecipeStatus.Full, queue.Do(new(Take) { Session = "s.2" }).Status);
        Assert.Equal(RecipeStatus.NotHeld, queue.Do(new(Evict) { Session = "s.2" }).Status);
        Assert.Equal(RecipeStatus.NotFound, queue.Do(new(Drop) { Number = 2 }).Status);
        Assert.Equal(RecipeStatus.Stale, queue.Do(new(Acknowledge) { Token = queue.State.Items[0].Token }).Status);
        Ok(queue.Do(new(Evict) { Session = "s.1" }));
        Ok(queue.Do(new(Reject) { Token = Ok(queue.Do(new(Take) { Session = "s.2" })).Token }));
        foreach (var job in jobs)
        {
            var taken = Ok(queue.Do(new(Take) { Session = LongSession }));
            Assert.Equal(job, (taken.Number, taken.Data.Length));
            Assert.Equal(RecipeStatus.Stale, queue.Do(new(Acknowledge) { Token = lost.Token }).Status);
            Ok(queue.Do(new(Acknowledge) { Token = taken.Token }));
        }

        Assert.True(queue.State.IsEmpty);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(RecipeLimits.MaxDataBytes)]
    public void A_full_group_admits_a_member_after_one_leaves(int size)
    {
        var group = new RecipeRegister<RosterState>(new GroupMachine());
        var members = Fill(group, size, (i, bytes) => new(Join) { Session = "s.1", Name = $"{i}", Data = new byte[bytes] });
        Assert.Equal(size == 0, members == RecipeLimits.MaxMembers);
        group = Aged(group, new GroupMachine());
        Ok(group.Do(new(Leave) { Session = "s.1", Name = "0" }));
        Ok(group.Do(new(Join) { Session = "s.1", Name = "new" }));
        Assert.Equal(members, group.State.Attendees.Count);
    }

    [Fact]
    public void The_largest_double_barrier_opens_and_empties()
    {
        var barrier = new RecipeRegister<RosterState>(new DoubleBarrierMachine());
        var join = new RecipeCommand(Join) { Session = LongSession, Name = "m", Number = RecipeLimits.MaxMembers };
        Assert.Throws<FormatException>(() => barrier.Do(join with { Number = join.Number + 1 }));
        for (var i = 1; i < join.Number; i++)
            Assert.Equal(RecipeStatus.Waiting, barrier.Do(join with { Name = $"{i:D64}" }).Status);
        Ok(barrier.Do(join));
        Ok(barrier.Do(new(Evict) { Session = LongSession }));
        Assert.Empty(barrier.State.Attendees);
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

    private static RecipeRegister<QueueState> FilledToTheLastByte(int size)
    {
        var state = new QueueState();
        state.ItemList.AddRange(Enumerable.Range(1, RegisterState.MaxContentBytes / (size + 8))
            .Select(id => new QueueItem(id, new byte[size], Limit: 3)));
        for (var i = 0; RegisterState.MaxContentBytes - Content().Length is > 0 and var free; i++)
            state.ItemList[i] = state.ItemList[i] with { Data = new byte[size + Math.Min(free, 60)] };
        return new(new WorkQueueMachine(), new RegisterState(5000, -1, exists: true, Content(), []));

        byte[] Content() => RecipeEncoding.Encode(state, static (QueueState value, ref SpanWriter writer) =>
        {
            writer.Byte(1);
            value.Write(ref writer);
        });
    }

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
