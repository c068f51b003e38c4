using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;

namespace ActorDist.Cluster.Scheduling;

/// <summary>The <c>executor</c> of a dispatcher. All such dispatchers of an actor system share one <see cref="MailboxQueue"/>.</summary>
internal sealed class BatchingExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    /// <summary>Other timers wake the scheduler at this interval anyway.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    private static readonly ConditionalWeakTable<IScheduler, MailboxQueue> Queues = [];

    /// <inheritdoc/>
    public override ExecutorService Produce(string id) => new Service(id, Queues.GetValue(Prerequisites.Scheduler, Start));

    private static MailboxQueue Start(IScheduler scheduler)
    {
        var queue = new MailboxQueue(TimeProvider.System, static work => ThreadPool.UnsafeQueueUserWorkItem(work, preferLocal: false));
        scheduler.Advanced.ScheduleRepeatedly(CheckInterval, CheckInterval, queue.RequestThreadIfNeeded);
        return queue;
    }

    private sealed class Service(string id, MailboxQueue queue) : ExecutorService(id)
    {
        public override void Execute(IRunnable run) => queue.Add(run);

        public override void Shutdown()
        {
            // The threads belong to the pool.
        }
    }
}
