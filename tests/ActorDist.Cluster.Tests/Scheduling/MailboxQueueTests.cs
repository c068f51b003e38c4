using ActorDist.Cluster.Scheduling;
using Akka.Dispatch;
using Xunit;

namespace ActorDist.Cluster.Tests.Scheduling;

/// <summary>The test plays the thread pool. A thread that starts inside a mailbox stands for one that runs beside it.</summary>
public sealed class MailboxQueueTests
{
    private readonly ManualTime _time = new();
    private readonly Queue<IThreadPoolWorkItem> _pool = new();
    private readonly List<string> _ran = [];
    private readonly MailboxQueue _queue;

    public MailboxQueueTests() => _queue = new MailboxQueue(_time, _pool.Enqueue);

    [Fact]
    public void A_chain_of_actors_runs_on_one_thread()
    {
        Add("a", () => Add("b", () => Add("c")));
        StartThread();

        Assert.Equal(["a", "b", "c"], _ran);
        Assert.Empty(_pool);
    }

    [Fact]
    public void A_mailbox_behind_a_blocked_actor_gets_another_thread()
    {
        Add("blocked", () =>
        {
            Add("behind");
            _time.Advance(MailboxQueue.LongestWait);
            _queue.RequestThreadIfNeeded();
            StartThread();
        });
        StartThread();

        Assert.Equal(["behind", "blocked"], _ran);
    }

    [Fact]
    public void While_an_actor_stays_blocked_each_later_mailbox_gets_a_thread_at_once()
    {
        Add("blocked", () =>
        {
            _time.Advance(MailboxQueue.LongestWait);
            Add("first");
            StartThread();
            Add("second");
            StartThread();
        });
        StartThread();

        Assert.Equal(["first", "second", "blocked"], _ran);
    }

    [Fact]
    public void An_old_backlog_gets_another_thread()
    {
        Add("a", () => Assert.Single(_pool));
        Add("b");
        _time.Advance(MailboxQueue.LongestWait);
        StartThread();

        Assert.Equal(["a", "b"], _ran);
    }

    [Fact]
    public void A_thread_runs_the_whole_backlog_but_returns_to_the_pool_from_an_endless_chain()
    {
        const int Backlog = 1000;
        for (var i = 1; i < Backlog; i++)
            Add("waiting");
        AddEndless();
        StartThread();

        Assert.Equal(Backlog + MailboxQueue.ExtraMailboxes, _ran.Count);
        Assert.Single(_pool);

        void AddEndless() => Add("endless", AddEndless);
    }

    [Fact]
    public void An_actor_does_not_see_the_context_of_the_one_before_it()
    {
        var span = new AsyncLocal<string>();
        var seen = "not run";
        Add("a", () => span.Value = "a's span");
        Add("b", () => seen = span.Value);
        StartThread();

        Assert.Null(seen);
    }

    private void StartThread() => _pool.Dequeue().Execute();

    private void Add(string name, Action? work = null) => _queue.Add(new ActionRunnable(() =>
    {
        work?.Invoke();
        _ran.Add(name);
    }));
}
