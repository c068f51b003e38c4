using System.Diagnostics;
using ActorDist.Cluster.Scheduling;
using Akka.Actor;
using Akka.Actor.Dsl;
using Akka.TestKit.Xunit;
using Xunit;

namespace ActorDist.Cluster.Tests.Scheduling;

/// <summary>The scheduler behaviour that Akka and its users rely on, in a real actor system.</summary>
public sealed class TicklessSchedulerSpec() : TestKit($"akka.scheduler.implementation = \"{typeof(TicklessScheduler).AssemblyQualifiedName}\"")
{
    private static readonly TimeSpan Soon = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_sleeping_scheduler_wakes_for_a_new_job_that_is_due_earlier()
    {
        Assert.IsType<TicklessScheduler>(Sys.Scheduler);
        Sys.Scheduler.ScheduleTellOnce(TimeSpan.MaxValue, TestActor, "never", ActorRefs.NoSender);
        for (var i = 0; i < 3; i++)
        {
            var started = Stopwatch.GetTimestamp();
            Sys.Scheduler.ScheduleTellOnce(Soon, TestActor, i, Sys.DeadLetters);
            await ExpectMsgAsync(i, Deadline, cancellationToken: Cancellation);
            Assert.True(Stopwatch.GetElapsedTime(started) >= Soon, "it came early");
            Assert.Equal(Sys.DeadLetters, LastSender);
        }
    }

    [Fact]
    public async Task Cancelled_and_failed_jobs_stop_repeating_while_others_continue()
    {
        var (cancelled, failed, cancelable) = (0, 0, new Cancelable(Sys.Scheduler));
        Sys.Scheduler.Advanced.ScheduleRepeatedly(Soon, Soon, Cancel, cancelable);
        Sys.Scheduler.Advanced.ScheduleRepeatedly(Soon, Soon, () => throw new InvalidOperationException($"failure {++failed}"));
        Sys.Scheduler.ScheduleTellRepeatedly(Soon, Soon, TestActor, "tick", ActorRefs.NoSender);
        for (var i = 0; i < 5; i++)
            await ExpectMsgAsync("tick", Deadline, cancellationToken: Cancellation);
        Assert.Equal((1, 1), (cancelled, failed));

        void Cancel()
        {
            cancelled++;
            cancelable.Cancel();
        }
    }

    [Fact]
    public async Task Messages_that_do_not_influence_the_receive_timeout_do_not_delay_it()
    {
        var actor = Sys.ActorOf(dsl =>
        {
            dsl.OnPreStart = context => context.SetReceiveTimeout(10 * Soon);
            dsl.Receive<Quiet>((_, _) => { });
            dsl.Receive<ReceiveTimeout>((_, _) => TestActor.Tell("timed out"));
        });
        Sys.Scheduler.ScheduleTellRepeatedly(TimeSpan.Zero, Soon, actor, new Quiet(), ActorRefs.NoSender);
        await ExpectMsgAsync("timed out", Deadline, cancellationToken: Cancellation);
    }

    [Fact]
    public void Disposing_runs_the_pending_jobs_and_rejects_new_ones()
    {
        List<string> done = [];
        var scheduler = new TicklessScheduler(Sys.Settings.Config, Sys.Log);
        IAdvancedScheduler advanced = scheduler;
        advanced.ScheduleOnce(TimeSpan.FromHours(1), () => advanced.ScheduleOnce(Soon, () => done.Add("again")));
        advanced.ScheduleOnce(TimeSpan.FromHours(2), () => done.Add("wanted"));
        advanced.ScheduleOnceCancelable(TimeSpan.FromHours(2), () => done.Add("cancelled")).Cancel();
        scheduler.Dispose();

        Assert.Equal(["wanted"], done);
        Assert.Throws<SchedulerException>(() => advanced.ScheduleOnce(Soon, () => done.Add("late")));
    }

    private sealed record Quiet : INotInfluenceReceiveTimeout;
}
