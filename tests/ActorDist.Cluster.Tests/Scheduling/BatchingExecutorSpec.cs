using ActorDist.Cluster.Scheduling;
using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.TestKit.Xunit;
using Xunit;

namespace ActorDist.Cluster.Tests.Scheduling;

public sealed class BatchingExecutorSpec() : TestKit($"batching.executor = \"{typeof(BatchingExecutor).AssemblyQualifiedName}\"")
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task An_actor_that_blocks_until_another_has_run_does_not_deadlock()
    {
        using var hasRun = new SemaphoreSlim(0);
        var cancellation = TestContext.Current.CancellationToken;
        var other = Start(() => hasRun.Release());
        var blocking = Start(() =>
        {
            other.Tell("run");
            TestActor.Tell(hasRun.Wait(Deadline, cancellation));
        });

        // In the first rounds, the code is so cold that the Tell itself asks for another thread.
        for (var round = 0; round < 5; round++)
        {
            blocking.Tell("run");
            await ExpectMsgAsync(true, 2 * Deadline, cancellationToken: cancellation);
        }
    }

    private IActorRef Start(Action work)
    {
        Action<IActorDsl> behaviour = actor => actor.ReceiveAny((_, _) => work());
        return Sys.ActorOf(Props.Create(() => new Act(behaviour)).WithDispatcher("batching"));
    }
}
