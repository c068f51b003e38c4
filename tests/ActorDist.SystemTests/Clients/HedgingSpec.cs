using System.Collections.Concurrent;
using ActorDist.Client;
using ActorDist.Testbed;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.SystemTests.Clients;

/// <summary>Which calls get a second attempt while the first of two nodes is silent, and which node the later calls use.</summary>
public sealed class HedgingSpec : IAsyncLifetime
{
    /// <summary>Longer than the client takes to find a node silent.</summary>
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(2);

    private static readonly Dictionary<string, Func<ClusterClient, Task>> NotHedged = new(StringComparer.Ordinal)
    {
        ["CRDT increment"] = client => client.Objects.CountAsync("visits", cancellation: Cancellation),
        ["CRDT add"] = client => client.Objects.AddAsync("set", "milk", cancellation: Cancellation),
        ["local CRDT read"] = client => client.Objects.SumAsync("visits", Reach.Local, Cancellation),
        ["quorum put"] = client => client.Quorum.PutAsync("bucket", "key", default, cancellation: Cancellation),
        ["long poll"] = client => client.AskAsync("v1/registers/color/watch?waitMs=60000", Cancellation),
        ["administration"] = client => client.DoAsync(HttpMethod.Put, "v1/log/level", cancellation: Cancellation),
    };

    private StubNode _first = null!;
    private StubNode _second = null!;

    public static TheoryData<string> NotHedgedCalls => [.. NotHedged.Keys];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>No attempt times out within a test, so only a hedge reaches the second node.</summary>
    private ClientOptions Options => new(_first.Address, _second.Address) { Timeout = 2 * RealCluster.Deadline };

    public async ValueTask InitializeAsync()
    {
        _first = await StubNode.StartAsync();
        _second = await StubNode.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _first.DisposeAsync();
        await _second.DisposeAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_write_is_hedged_with_its_key_and_later_calls_avoid_the_node(bool answersProbes)
    {
        ConcurrentQueue<string> keys = [];
        _first.Answer = http => Record(http, StubNode.StaySilentAsync);
        _first.AnswerAlive = answersProbes ? Saying("no-quorum") : StubNode.StaySilentAsync;
        _second.Answer = http => Record(http, _ => Task.CompletedTask);
        using var client = new ClusterClient(Options);

        await DeleteAsync(client);
        await Eventually.HoldsAsync(() => keys.Count == 2);
        Assert.Single(keys.Distinct(StringComparer.Ordinal));

        await DeleteAsync(client);
        Assert.Single(_first.Paths);

        Task Record(HttpContext http, RequestDelegate answer)
        {
            keys.Enqueue(http.Request.Headers["Idempotency-Key"]!);
            return answer(http);
        }
    }

    /// <summary>Each probe is answered by the next word. After the last one, the node answers the call.</summary>
    [SimulatedTheory]
    [FullTier]
    [InlineData("late no-quorum prompt", false)]
    [InlineData("late no-quorum no-quorum", true)]
    [InlineData("late slow prompt", true)]
    [InlineData("prompt no-quorum prompt", true)]
    [InlineData("late prompt prompt no-quorum prompt", false)]
    [InlineData("late prompt prompt prompt prompt prompt prompt prompt prompt prompt prompt prompt prompt prompt no-quorum prompt", true)]
    public async Task Only_a_node_that_was_recently_busy_may_miss_one_quorum_read(string probeAnswers, bool isHedged)
    {
        ConcurrentQueue<string> answers = new(probeAnswers.Split(' '));
        _first.AnswerAlive = http => AnswerProbeAsync(http, answers.TryDequeue(out var answer) ? answer : "prompt");
        _first.Answer = async _ =>
        {
            await Eventually.HoldsAsync(() => answers.IsEmpty);
            await Task.Delay(TimeSpan.FromMilliseconds(100), Cancellation);
        };
        using var client = new ClusterClient(Options);

        await DeleteAsync(client);

        Assert.Equal(isHedged, !_second.Paths.IsEmpty);
    }

    [SimulatedTheory]
    [FullTier]
    [InlineData(0, true)]
    [InlineData(150, false)]
    [InlineData(400, false)]
    public async Task A_node_behind_a_slow_path_is_left_only_if_another_is_much_nearer(int otherDelayMs, bool isLeft)
    {
        SlowDown(_first, 400);
        SlowDown(_second, otherDelayMs);
        using var client = new ClusterClient(Options);

        for (var call = 0; call < 20; call++)
            await DeleteAsync(client);

        Assert.InRange(_first.Paths.Count, isLeft ? 1 : 20, isLeft ? 2 : 20);
    }

    [SimulatedFact]
    [FullTier]
    public async Task A_node_behind_a_slow_path_is_restored_only_by_a_prompt_probe()
    {
        var nodes = new KnownNodes(Options.Nodes, hasToken: false);
        using var attempts = new Attempts(Options, nodes);
        var probes = new NodeProbes(attempts, nodes);
        SlowDown(_first, 400);

        Assert.True(await IsAvoidedAfterCheckAsync());
        Assert.True(await IsAvoidedAfterCheckAsync());
        SlowDown(_first, 0);
        Assert.False(await IsAvoidedAfterCheckAsync());

        async Task<bool> IsAvoidedAfterCheckAsync()
        {
            await probes.CheckAsync(_first.Address);

            // Time is simulated, so this delay certainly outlasts the probe and its reuse.
            await Task.Delay(TimeSpan.FromSeconds(1), Cancellation);
            return nodes.IsAvoided(_first.Address);
        }
    }

    [SimulatedFact]
    [FullTier]
    public async Task A_busy_node_is_avoided_if_its_second_probe_is_not_answered_in_time()
    {
        await WithBusyNodeAsync(async (probes, nodes) =>
        {
            var received = 0;
            _first.AnswerAlive = http => AnswerProbeAsync(http, Interlocked.Increment(ref received) == 1 ? "no-quorum" : "silent");

            await probes.CheckAsync(_first.Address).WaitAsync(TimeSpan.FromMilliseconds(500), Cancellation);

            Assert.True(nodes.IsAvoided(_first.Address));
        });
    }

    [SimulatedFact]
    [FullTier]
    public async Task A_busy_node_is_avoided_if_it_reports_no_quorum_too_late_for_a_second_probe()
    {
        await WithBusyNodeAsync(async (probes, nodes) =>
        {
            var mayAnswer = new TaskCompletionSource();
            _first.AnswerAlive = async http =>
            {
                await mayAnswer.Task;
                await AnswerProbeAsync(http, "no-quorum");
            };
            await OutlastProbeAsync(probes);
            Assert.False(nodes.IsAvoided(_first.Address));

            mayAnswer.SetResult();

            await Eventually.HoldsAsync(() => nodes.IsAvoided(_first.Address));
        });
    }

    [SimulatedFact]
    [FullTier]
    public async Task A_busy_node_is_not_avoided_if_its_overdue_probe_passes()
    {
        await WithBusyNodeAsync(async (probes, nodes) =>
        {
            var mayAnswer = new TaskCompletionSource();
            _first.AnswerAlive = async http =>
            {
                await mayAnswer.Task;
                await AnswerProbeAsync(http, "prompt");
            };
            await OutlastProbeAsync(probes);

            mayAnswer.SetResult();

            // Time is simulated, so this delay certainly outlasts the answer.
            await Task.Delay(TimeSpan.FromMilliseconds(100), Cancellation);
            Assert.False(nodes.IsAvoided(_first.Address));
        });
    }

    [SimulatedFact]
    [FullTier]
    public async Task A_call_on_an_avoided_node_can_hedge_as_soon_as_another_node_is_restored()
    {
        var nodes = new KnownNodes(Options.Nodes, hasToken: false);
        using var attempts = new Attempts(Options, nodes);
        _first.AnswerAlive = StubNode.StaySilentAsync;
        nodes.Avoid(_first.Address);
        nodes.Avoid(_second.Address);
        var wake = new NodeProbes(attempts, nodes).CheckAgainAsync(_first.Address, new TaskCompletionSource().Task);
        Assert.False(wake.IsCompleted);

        nodes.Restore(_second.Address);

        await wake.WaitAsync(TimeSpan.FromMilliseconds(50), Cancellation);
    }

    [SimulatedFact]
    [FullTier]
    public async Task Calls_that_wait_on_one_node_share_its_probes()
    {
        var mayAnswer = new TaskCompletionSource();
        var probes = 0;
        _first.Answer = _ => mayAnswer.Task;
        _first.AnswerAlive = _ =>
        {
            Interlocked.Increment(ref probes);
            return Task.CompletedTask;
        };
        using var client = new ClusterClient(Options);
        List<Task> calls = [];
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(110));
        while (calls.Count < 10 && await timer.WaitForNextTickAsync(Cancellation))
            calls.Add(DeleteAsync(client));

        // Each call has had its first probe after this second.
        await Task.Delay(TimeSpan.FromSeconds(1), Cancellation);
        var earlierProbes = probes;
        await Task.Delay(TimeSpan.FromSeconds(4), Cancellation);
        var repeatedProbes = probes - earlierProbes;
        mayAnswer.SetResult();
        await Task.WhenAll(calls);

        Assert.InRange(repeatedProbes, 9, 11);
    }

    /// <summary>A second probe would delay the hedges of calls that still wait on that node.</summary>
    [SimulatedTheory]
    [FullTier]
    [InlineData(false, 2)]
    [InlineData(true, 1)]
    public async Task A_busy_node_gets_no_second_probe_if_it_is_already_avoided(bool isAvoided, int expectedProbes)
    {
        await WithBusyNodeAsync(async (probes, nodes) =>
        {
            if (isAvoided)
                nodes.Avoid(_first.Address);

            var received = 0;
            _first.AnswerAlive = http =>
            {
                Interlocked.Increment(ref received);
                return AnswerProbeAsync(http, "no-quorum");
            };
            await probes.CheckAsync(_first.Address);

            Assert.Equal(expectedProbes, received);
            Assert.True(nodes.IsAvoided(_first.Address));
        });
    }

    [Theory]
    [MemberData(nameof(NotHedgedCalls))]
    public async Task A_call_that_must_not_overlap_waits_for_its_node(string call)
    {
        _first.AnswerAlive = Saying("no-quorum");
        _first.Answer = http => Task.Delay(TimeSpan.FromMilliseconds(500), http.RequestAborted);
        using var client = new ClusterClient(Options);

        await NotHedged[call](client);

        Assert.Empty(_second.Paths);
    }

    [Fact]
    public async Task With_a_retry_timeout_of_zero_a_call_is_not_hedged()
    {
        _first.AnswerAlive = Saying("no-quorum");
        _first.Answer = http => Task.Delay(TimeSpan.FromMilliseconds(500), http.RequestAborted);
        using var client = new ClusterClient(Options with { Patience = TimeSpan.Zero });

        await DeleteAsync(client);

        Assert.Empty(_second.Paths);
    }

    [Theory]
    [FullTier]
    [InlineData(503)]
    [InlineData(401)]
    [InlineData(429)]
    public async Task A_rejected_hedge_leaves_the_outcome_unknown(int status)
    {
        _first.Answer = StubNode.StaySilentAsync;
        _first.AnswerAlive = Saying("no-quorum");
        _second.Answer = http =>
        {
            http.Response.StatusCode = status;
            return http.Response.WriteAsJsonAsync(new { outcome = "failed" }, http.RequestAborted);
        };
        _second.ClusterId = null;
        using var client = new ClusterClient(Options with { Timeout = AttemptTimeout, Patience = AttemptTimeout });
        await client.AskAsync("cluster/members", Cancellation);

        var error = await Assert.ThrowsAsync<NotDoneException>(() => DeleteAsync(client));

        Assert.True(error.MayBeDone);
    }

    [Fact]
    public async Task The_first_attempt_can_still_win_after_its_hedge_has_failed()
    {
        _first.AnswerAlive = Saying("no-quorum");
        _first.Answer = _ => Eventually.HoldsAsync(() => !_second.Paths.IsEmpty);
        _second.Answer = StubNode.FailAsync;
        using var client = new ClusterClient(Options);

        await DeleteAsync(client);

        Assert.Single(_first.Paths);
    }

    [Fact]
    public async Task A_slow_node_is_the_last_resort_until_it_passes_a_probe()
    {
        _first.Answer = Saying("slow");
        _first.AnswerAlive = Saying("slow");
        using var requests = new NodeRequests(Options);
        await requests.SendAsync(Call.Get("v1/registers/color"), Cancellation);
        await requests.SendOnceAsync(_first.Address, Call.Get("v1/registers/color"), Cancellation);
        Assert.Equal([_second.Address, _first.Address], requests.InPreferredOrder());

        _second.Answer = StubNode.FailAsync;
        Assert.True((await requests.SendAsync(Call.Get("v1/registers/color"), Cancellation)).IsDone);
        Assert.Equal(2, _second.Paths.Count);
    }

    [Theory]
    [FullTier]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_retry_uses_no_discovered_address_that_is_silent_or_not_wanted(bool discovers)
    {
        _first.Members = [_first.Address, _second.Address];
        if (discovers)
            _second.AnswerAlive = StubNode.StaySilentAsync;

        using var client = new ClusterClient(Options with { Nodes = [_first.Address], DiscoversMembers = discovers });
        await DeleteAsync(client);
        _first.Answer = http => _first.Paths.Count <= 3 ? StubNode.FailAsync(http) : Task.CompletedTask;

        await DeleteAsync(client);

        Assert.Empty(_second.Paths);
    }

    [Fact]
    public void After_a_burst_only_one_call_in_twenty_is_hedged()
    {
        var budget = new HedgeBudget();
        var hedges = 0;
        for (var call = 0; call < 100_000; call++)
        {
            budget.CountCall();
            hedges += budget.TryTake() ? 1 : 0;
        }

        Assert.InRange(hedges, 5_990, 6_000);
    }

    private static RequestDelegate Saying(string condition) => http =>
    {
        http.Response.Headers["Node-Condition"] = condition;
        return Task.CompletedTask;
    };

    private static void SlowDown(StubNode node, int delayMs)
    {
        node.Answer = http => Task.Delay(delayMs, http.RequestAborted);
        node.AnswerAlive = node.Answer;
        node.AnswerPing = node.Answer;
    }

    private static Task AnswerProbeAsync(HttpContext http, string answer) => answer switch
    {
        "prompt" => Task.CompletedTask,
        "late" => Task.Delay(TimeSpan.FromMilliseconds(300), http.RequestAborted),
        "silent" => StubNode.StaySilentAsync(http),
        _ => Saying(answer)(http),
    };

    private static Task<bool> DeleteAsync(ClusterClient client) =>
        client.Registers.DeleteAsync("color", Cancellation).WaitAsync(RealCluster.Deadline / 2, Cancellation);

    /// <summary>Runs a test after the first node has answered one probe late.</summary>
    private async Task WithBusyNodeAsync(Func<NodeProbes, KnownNodes, Task> test)
    {
        var nodes = new KnownNodes(Options.Nodes, hasToken: false);
        using var attempts = new Attempts(Options, nodes);
        var probes = new NodeProbes(attempts, nodes);
        _first.AnswerAlive = http => AnswerProbeAsync(http, "late");
        await probes.CheckAsync(_first.Address);
        await test(probes, nodes);
    }

    /// <summary>Waits until a probe is overdue. The node answers a local read meanwhile, so the client does not find it silent.</summary>
    private async Task OutlastProbeAsync(NodeProbes probes)
    {
        var check = probes.CheckAsync(_first.Address);
        using var requests = new NodeRequests(Options);
        var localRead = Call.Get("v1/crdts/counter/visits") with { IsLocal = true };
        probes.Learn(_first.Address, localRead, await requests.SendOnceAsync(_first.Address, localRead, Cancellation));
        await check;
    }
}
