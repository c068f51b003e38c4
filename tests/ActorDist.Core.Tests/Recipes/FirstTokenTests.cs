using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.Recipes.Partitioning;
using ActorDist.Core.StateMachines;
using Xunit;

namespace ActorDist.Core.Tests.Recipes;

/// <summary>Each test has one register, and sets the clock of its proposer.</summary>
public sealed class FirstTokenTests
{
    private const long Monday = 1_800_000_000_000_000;
    private const long Second = 1_000_000;
    private const string Session = "s.1";

    private static readonly string[] Fencing = ["election", "lock", "partition", "rwlock", "semaphore", "work-queue"];

    private RegisterState _register = RegisterState.Absent(0);
    private long _clock = Monday;
    private ulong _operations;

    public static TheoryData<string> Kinds => [.. Fencing];

    [Fact]
    public void Every_other_recipe_issues_no_fencing_token() => Assert.Equal(
        ["barrier", "counter", "double-barrier", "fenced", "group", "queue", "session"],
        RecipeMachines.All.Select(machine => machine.Kind).Except(Fencing, StringComparer.Ordinal),
        StringComparer.Ordinal);

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_cluster_on_empty_disks_continues_above_the_tokens_of_the_lost_one(string kind)
    {
        long[] lost = [NextToken(kind), NextToken(kind), NextToken(kind)];

        _register = RegisterState.Absent(0);
        _clock += Second;

        Assert.InRange(NextToken(kind), lost.Max() + 1, _clock + 1);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Tokens_rise_when_older_nodes_and_wrong_clocks_take_turns(string kind)
    {
        List<long> tokens = [];
        foreach (var clock in (long[])[0, -Monday, Monday, 0, Monday - Second, Monday + Second])
        {
            _clock = clock;
            tokens.Add(NextToken(kind));
        }

        Assert.All(tokens.Zip(tokens.Skip(1)), pair => Assert.True(pair.Second > pair.First, $"{pair}"));
        Assert.InRange(tokens[^1], Monday, Monday + 100);
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_clock_in_the_year_9999_gives_a_token_that_is_exact_in_JavaScript(string kind)
    {
        _clock = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds() * 1000;

        Assert.InRange(NextToken(kind), Monday, (1L << 53) - (Monday / 2));
    }

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_command_that_changes_nothing_keeps_the_version(string kind)
    {
        Do(kind, new(RecipeOperation.Get));
        Do(kind, new(RecipeOperation.Evict) { Session = Session });

        Assert.Equal(0, _register.Version);
    }

    [Fact]
    public void A_lock_from_before_the_upgrade_keeps_its_waiter_and_jumps_once_it_is_free()
    {
        _clock = 0;
        Do("lock", new(RecipeOperation.Acquire) { Session = Session });
        var ticket = Do("lock", new(RecipeOperation.Acquire) { Session = "s.2", Token = GrantTicket.Draw }).Token;

        _clock = Monday;
        Do("lock", new(RecipeOperation.Release) { Session = Session });

        Assert.Equal(ticket, Assert.Single(LockMachine.StateOf(_register.Content).Holders).Ticket);
        Do("lock", new(RecipeOperation.Release) { Session = "s.2" });
        Assert.Equal(Monday + 1, NextToken("lock"));
    }

    /// <summary>Gets a token, and leaves the recipe free.</summary>
    private long NextToken(string kind)
    {
        if (kind is "work-queue")
        {
            Do(kind, new(RecipeOperation.Put) { Limit = 1 });
            var delivery = Do(kind, new(RecipeOperation.Take) { Session = Session }).Token;
            Assert.Equal(RecipeStatus.Ok, Do(kind, new(RecipeOperation.Acknowledge) { Token = delivery }).Status);
            return delivery;
        }

        long token;
        if (kind is "partition")
        {
            Do(kind, new(RecipeOperation.Join) { Session = Session, Name = "ada", Items = ["a"] });
            token = Assert.Single(PartitionMachine.StateOf(_register.Content).Items).Epoch;
        }
        else
        {
            token = Do(kind, new(RecipeOperation.Acquire) { Session = Session, Number = 1, Limit = 1 }).Token;
        }

        Do(kind, new(RecipeOperation.Evict) { Session = Session });
        return token;
    }

    /// <summary>A clock of 0 stands for an older node, which does not read one.</summary>
    private RecipeReply Do(string kind, RecipeCommand command)
    {
        var evaluation = new StateEvaluation(_register, RecipeMachines.Of(kind)) { WallTime = _clock == 0 ? null : () => _clock };
        _operations++;
        var result = evaluation.Apply(new Command(new OpId(1, _operations), command.Encode()) { Settled = _operations }, since: null);
        _register = RegisterState.Decode(evaluation.Result().Encode());
        return RecipeReply.Decode(result.Reply);
    }
}
