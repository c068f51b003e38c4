using ActorDist.Core.Consensus;
using ActorDist.Core.Recipes;
using ActorDist.Core.Recipes.Granting;
using ActorDist.Core.StateMachines;
using Xunit;
using static ActorDist.Core.Recipes.RecipeOperation;

namespace ActorDist.Core.Tests.Consensus;

/// <summary>What a lock costs that goes round among those who queue for it. Messages take no time, so all that passes is waiting.</summary>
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
    public void ThoseWhoQueue_AreNotWaitedFor()
    {
        var began = _cluster.Now;

        QueueAll();
        Do(Command(Release, 0));

        Assert.Equal(began, _cluster.Now);
    }

    [Fact]
    public void ARelease_SharesItsRound_WithTheLastHolderWhoQueuesAgain()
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
    public void WhereNobodyQueuesAgain_AReleaseSeldomWaits()
    {
        QueueAll();
        var began = _cluster.Now;

        for (var holder = 0; holder < Contenders; holder++)
            Do(Command(Release, holder));

        Assert.InRange((_cluster.Now - began) / GatherFor, 1, 3);
    }

    [Fact]
    public void AState_IsDecodedOnce_ForAllWhoWait()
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
