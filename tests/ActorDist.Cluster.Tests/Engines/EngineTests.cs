using System.Collections.Concurrent;
using ActorDist.Cluster.Engines;
using Xunit;

namespace ActorDist.Cluster.Tests.Engines;

public class EngineTests
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task An_idle_engine_handles_an_input_on_the_callers_thread()
    {
        using var engine = await Counter.StartAsync();
        var input = new Addition();

        Assert.True(engine.Run(input, maySync: true));

        Assert.Equal(Environment.CurrentManagedThreadId, input.HandledBy);
        Assert.True(input.Synced.IsCompletedSuccessfully);
    }

    [Fact]
    public void An_engine_that_never_started_closes_and_takes_no_input()
    {
        var engine = Counter.Create();

        engine.Dispose();

        Assert.False(engine.Post(new Addition()));
    }

    [Fact]
    public async Task The_engines_own_thread_syncs_if_the_caller_must_not_block()
    {
        using var engine = await Counter.StartAsync();
        var input = new Addition();

        Assert.True(engine.Run(input, maySync: false));

        Assert.Equal(Environment.CurrentManagedThreadId, input.HandledBy);
        Assert.NotEqual(input.HandledBy, await input.Synced.WaitAsync(Deadline, TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task An_input_is_handled_on_another_thread_if_the_thread_pool_is_busy()
    {
        using var engine = await Counter.StartAsync();
        engine.IsPoolBusy = true;

        // Twice: a turn that was queued once must be queued again.
        for (var i = 0; i < 2; i++)
        {
            var input = new Addition();
            var bringer = new Thread(() => engine.Run(input, maySync: false));
            bringer.Start();

            await input.Synced.WaitAsync(Deadline, TestContext.Current.CancellationToken);
            Assert.NotEqual(bringer.ManagedThreadId, input.HandledBy);
            Assert.True(bringer.Join(Deadline));
        }
    }

    [Fact]
    public async Task An_input_that_arrives_during_a_turn_waits_for_the_next_turn()
    {
        using var engine = await Counter.StartAsync();
        using var hold = new Hold();
        var first = Task.Run(() => engine.Run(hold, maySync: true), TestContext.Current.CancellationToken);
        Assert.True(hold.Began.Wait(Deadline, TestContext.Current.CancellationToken));
        var second = new Addition();

        Assert.True(engine.Run(second, maySync: true));

        Assert.Equal(0, second.HandledBy);
        hold.MayEnd.Set();
        await second.Synced.WaitAsync(Deadline, TestContext.Current.CancellationToken);
        Assert.True(await first);
    }

    [Fact]
    public async Task Inputs_from_many_threads_are_handled_once_each_and_never_concurrently()
    {
        using var engine = await Counter.StartAsync();
        var (before, brought) = (engine.Handled, new ConcurrentBag<Addition>());

        Parallel.For(0, 8, new ParallelOptions { MaxDegreeOfParallelism = 8 }, thread =>
        {
            for (var i = 0; i < 2000; i++)
            {
                var input = new Addition();
                brought.Add(input);
                engine.IsPoolBusy = i % 5 < 2;
                Assert.True((i + thread) % 3 == 0 ? engine.Post(input) : engine.Run(input, maySync: i % 2 == 0));
            }
        });

        await Task.WhenAll(brought.Select(input => input.Synced)).WaitAsync(Deadline, TestContext.Current.CancellationToken);
        Assert.Equal((before + 16_000, before + 16_000, false), (engine.Handled, engine.Durable, engine.HasMet));
    }

    [Fact]
    public async Task A_failure_on_a_callers_thread_stops_the_engine_on_its_own_thread()
    {
        using var engine = await Counter.StartAsync();

        Assert.True(engine.Run(new Failure(), maySync: true));

        var (fault, thread) = await engine.Fatal.WaitAsync(Deadline, TestContext.Current.CancellationToken);
        Assert.IsType<InvalidOperationException>(fault);
        Assert.NotEqual(Environment.CurrentManagedThreadId, thread);
        await engine.Closed.WaitAsync(Deadline, TestContext.Current.CancellationToken);
        Assert.False(engine.Run(new Addition(), maySync: true));
    }

    /// <summary>An engine that counts its inputs, and how many of them are durable.</summary>
    private sealed class Counter : Engine<Counter>
    {
        private readonly TaskCompletionSource<(Exception Fault, int Thread)> _fatal;
        private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int _inTurn;

        private Counter(TaskCompletionSource<(Exception Fault, int Thread)> fatal)
            : base("counter", fault => fatal.TrySetResult((fault, Environment.CurrentManagedThreadId))) => _fatal = fatal;

        public int Handled { get; private set; }

        public int Durable { get; private set; }

        /// <summary>Whether two threads ever had the turn at once.</summary>
        public bool HasMet { get; private set; }

        public bool IsPoolBusy { get; set; }

        public Task<(Exception Fault, int Thread)> Fatal => _fatal.Task;

        public Task Closed => _closed.Task;

        protected override long Now => Environment.TickCount64;

        protected override long NextWake => Handled > Durable ? 0 : long.MaxValue;

        protected override bool IsMoreComing => IsPoolBusy;

        public static Counter Create() => new(new(TaskCreationOptions.RunContinuationsAsynchronously));

        /// <summary>Starts an engine, and waits until its own thread is idle.</summary>
        public static async Task<Counter> StartAsync()
        {
            var engine = Create();
            engine.Start();
            using var tooLate = new CancellationTokenSource(Deadline);
            while (!engine.TakesTurnHere())
                await Task.Delay(1, tooLate.Token);
            return engine;
        }

        private bool TakesTurnHere()
        {
            var input = new Addition();
            return Run(input, maySync: true) && input.HandledBy == Environment.CurrentManagedThreadId;
        }

        public void Add()
        {
            HasMet |= Interlocked.Increment(ref _inTurn) > 1;
            Handled++;
            Interlocked.Decrement(ref _inTurn);
        }

        protected override bool Step(long now, bool maySync)
        {
            if (Handled == Durable)
                return true;
            if (!maySync)
                return false;
            Durable = Handled;
            return true;
        }

        protected override void Close(IReadOnlyList<IEngineInput<Counter>> left) => _closed.TrySetResult();
    }

    private sealed class Addition : IEngineInput<Counter>
    {
        private readonly TaskCompletionSource<int> _synced = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public int HandledBy { get; private set; }

        /// <summary>Completes with the ID of the thread that synced this input.</summary>
        public Task<int> Synced => _synced.Task;

        public void Handle(Counter engine, long now)
        {
            HandledBy = Environment.CurrentManagedThreadId;
            engine.Add();
            engine.AfterSync(() => _synced.SetResult(Environment.CurrentManagedThreadId));
        }
    }

    /// <summary>An input that blocks the engine's turn until the test releases it.</summary>
    private sealed class Hold : IEngineInput<Counter>, IDisposable
    {
        public ManualResetEventSlim Began { get; } = new();

        public ManualResetEventSlim MayEnd { get; } = new();

        public void Handle(Counter engine, long now)
        {
            Began.Set();
            MayEnd.Wait(Deadline);
        }

        public void Dispose()
        {
            MayEnd.Set();
            Began.Dispose();
        }
    }

    private sealed class Failure : IEngineInput<Counter>
    {
        public void Handle(Counter engine, long now) => throw new InvalidOperationException("a broken disk");
    }
}
