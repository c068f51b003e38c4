using ActorDist.Core.Consensus;
using ActorDist.Core.Consensus.Reconfiguring;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.StateMachines;
using Xunit;
using static ActorDist.Core.Recipes.RecipeOperation;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>
/// The latency of a lock that passes between queued contenders. Messages take no time, so all elapsed time is deliberate waiting.
/// </summary>
public sealed class ContendedLockTests
{
    private const long GatherFor = 2;
    private const int Contenders = 100;
    private static readonly RegisterKey Lock = new("lock/x");

    private readonly TestCluster _cluster = new(customize: (_, options) => options with
    {
        GatherFor = GatherFor,
        Machines = new StateMachineSet(new LockMachine(), new ConfigurationStateMachine()),
    });

    [Fact]
    public void A_round_does_not_wait_for_contenders_that_are_queued_for_the_lock()
    {
        var began = _cluster.Now;

        QueueAll();
        Do(Command(Release, 0));

        Assert.Equal(began, _cluster.Now);
    }

    [Fact]
    public void A_release_shares_its_round_with_the_next_acquire_of_the_previous_holder()
    {
        QueueAll();
        Do(Command(Release, 0));
        _cluster.Sent.Clear();
        var began = _cluster.Now;

        for (var holder = 1; holder <= 20; holder++)
            Do(Command(Acquire, holder - 1), Command(Release, holder));

        Assert.Equal(20, _cluster.Sent.Count(sent => sent.Message is RegisterProtocol.Accept && sent.To == TestCluster.Id(2)));
        Assert.Equal(began, _cluster.Now);
    }

    [Fact]
    public void A_release_seldom_waits_if_holders_do_not_queue_again()
    {
        QueueAll();
        var began = _cluster.Now;

        for (var holder = 0; holder < Contenders; holder++)
            Do(Command(Release, holder));

        Assert.InRange((_cluster.Now - began) / GatherFor, 1, 3);
    }

    [Fact]
    public void A_state_is_decoded_once_for_all_waiters()
    {
        var state = QueueAll();
        var seen = new SeenRecipe(new Snapshot(state.Version, state.Exists, state.Content));
        var commands = Enumerable.Range(0, Contenders + 1).Select(contender => Command(Acquire, contender)).ToArray();
        var before = GC.GetAllocatedBytesForCurrentThread();

        var answers = Array.ConvertAll(commands, command => seen.Look(LockMachine.KindName, command, since: 0).Reply?.Status);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 2000 * Contenders);
        Assert.Equal([RecipeStatus.Ok, .. new RecipeStatus?[Contenders - 1], RecipeStatus.Expired], answers);
    }

    private static RecipeCommand Command(RecipeOperation operation, int contender) => new(operation) { Session = $"a.{contender + 1}" };

    private RegisterState QueueAll()
    {
        Do(Command(Acquire, 0));
        return Do([.. Enumerable.Range(1, Contenders - 1).Select(contender => Command(Acquire, contender))]);
    }

    private RegisterState Do(params RecipeCommand[] commands)
    {
        var answers = Array.ConvertAll(commands, command => _cluster.Begin(1, command.Encode(), key: Lock));
        _cluster.RunUntil(() => answers.All(answer => answer() is not null));
        Assert.All(answers, answer => Assert.True(RecipeReply.Decode(answer()!.Value.Reply).Status is RecipeStatus.Ok or RecipeStatus.Waiting));
        return answers[^1]()!.Value.State!;
    }
}
