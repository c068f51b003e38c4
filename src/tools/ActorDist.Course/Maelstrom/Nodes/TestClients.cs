using System.Runtime.InteropServices;
using System.Text.Json.Nodes;
using ActorDist.Course.Maelstrom.Protocol;
using ActorDist.Course.Maelstrom.Workloads;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Simulation;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Verdicts;

namespace ActorDist.Course.Maelstrom.Nodes;

/// <summary>Runs the workload's clients and records their history. Each client calls one node, one operation at a time.</summary>
internal sealed class TestClients(
    Workload workload, NodeTestOptions options, Exchange exchange, Complaints complaints, RunRecorder run, TimeProvider time)
{
    /// <summary>The error suffix of an operation whose node was unavailable.</summary>
    public const string Away = " is away";

    private const int MinRetries = 2;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(200);

    private readonly Lock _lock = new();
    private readonly List<HistoryEvent> _events = [];
    private readonly Dictionary<(string Phase, string Node), int[]> _ends = [];
    private readonly int[] _processOf = [.. Enumerable.Range(0, options.Work.Clients)];
    private readonly string[] _names = [.. Enumerable.Range(0, options.Work.Clients).Select(_ => exchange.NewClient())];
    private readonly long[] _numbers = new long[options.Work.Clients];
    private readonly int[] _finalSuccesses = new int[options.Work.Clients];
    private readonly bool[] _isFinished = new bool[options.Work.Clients];

    /// <summary>The history so far.</summary>
    public IReadOnlyList<HistoryEvent> Events
    {
        get
        {
            lock (_lock)
                return [.. _events.Select((each, index) => each with { Index = index })];
        }
    }

    /// <summary>Outcome counts by node and phase.</summary>
    public IReadOnlyList<Availability> Availability(string store)
    {
        lock (_lock)
            return [.. _ends.Select(each => new Availability(store, each.Key.Phase, each.Key.Node, each.Value[0], each.Value[1], each.Value[2])).OrderBy(each => options.Work.Nodes.Index().First(node => string.Equals(node.Item, each.Side, StringComparison.Ordinal)).Index)];
    }

    /// <summary>
    /// Issues operations through idle clients until cancelled, then waits for those in flight. The rate is a mean per second and may be 0.
    /// </summary>
    public async Task WorkAsync(double rate, SeededRandom random, CancellationToken cancellation)
    {
        var (free, working) = (Enumerable.Range(0, options.Work.Clients).ToList(), new Dictionary<Task, int>());
        for (var next = (double)run.Now; !cancellation.IsCancellationRequested; next = Math.Max(next, run.Now - 1e9) + (2e9 * random.Unit() / rate))
        {
            if (rate == 0 || next > run.Now)
                await time.WaitAsync(rate == 0 ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(Math.Max(1, (next - run.Now) / 1e6)), cancellation);
            foreach (var done in working.Keys.Where(task => task.IsCompleted).ToArray())
                await FreeAsync(done);
            while (working.Count >= options.Work.Concurrency)
                await FreeAsync(await Task.WhenAny(working.Keys));
            if (cancellation.IsCancellationRequested)
                break;
            var place = random.Below(free.Count);
            var client = free[place];
            free.RemoveAt(place);
            Call call;
            lock (workload)
                call = workload.Next(client, _processOf[client]);
            working.Add(DoAsync(client, call), client);
        }

        await Task.WhenAll(working.Keys);

        async Task FreeAsync(Task done)
        {
            working.Remove(done, out var client);
            free.Add(client);
            await done;
        }
    }

    /// <summary>Runs every client's final operations. Only an operation without a successful reply is retried.</summary>
    public Task FinishAsync(CancellationToken cancellation) =>
        Task.WhenAll(Enumerable.Range(0, options.Work.Clients).Select(client => FinishAsync(client, cancellation)));

    /// <summary>Requires that every node answered the final operations.</summary>
    public RunCoverage Cover(RunCoverage coverage)
    {
        var clientsOf = Enumerable.Range(0, options.Work.Clients).ToLookup(options.Work.NodeOf, StringComparer.Ordinal);
        foreach (var node in clientsOf)
        {
            if (options.Faults.Count > 0)
                coverage = coverage.AfterHealing(node.Sum(client => _finalSuccesses[client]), node.Key);
        }

        string[] unread = [.. clientsOf.Where(node => !node.Any(client => _isFinished[client])).Select(node => node.Key)];
        return coverage.Require(unread.Length == 0, $"The final reads did not succeed on {string.Join(", ", unread)}");
    }

    private async Task FinishAsync(int client, CancellationToken cancellation)
    {
        using var calls = workload.FinalCalls(client, Math.Max(MinRetries, (int)(options.Recovery / RetryInterval))).GetEnumerator();
        while (Next() is { } call)
        {
            if (!await RetryAsync(client, call, cancellation))
                return;
            _finalSuccesses[client]++;
        }

        _isFinished[client] = true;

        Call? Next()
        {
            lock (workload)
                return calls.MoveNext() ? calls.Current : null;
        }
    }

    private async Task<bool> RetryAsync(int client, Call call, CancellationToken cancellation)
    {
        var deadline = run.Now + options.Recovery.TotalNanoseconds;
        for (var retry = 0; retry <= MinRetries || run.Now < deadline; retry++)
        {
            if (!await time.WaitAsync(retry > 0 || call.IsRetry ? RetryInterval : TimeSpan.Zero, cancellation))
                return false;
            if (await DoAsync(client, call))
                return true;
        }

        return false;
    }

    private async Task<bool> DoAsync(int client, Call call)
    {
        var (node, process, phase) = (options.Work.NodeOf(client), _processOf[client], run.CurrentPhase);
        Record(process, EventType.Invoke, call, call.Value, error: null);
        var (type, value, error) = await AskAsync(client, node, call);
        Record(process, type, call, value, error);
        if (type == EventType.Info || (type == EventType.Ok && call.EndsProcess))
            _processOf[client] += options.Work.Clients;

        // Do not attribute an operation that spans two phases to either, because it says nothing about their availability.
        phase = string.Equals(phase, run.CurrentPhase, StringComparison.Ordinal) ? phase : RunRecorder.AcrossPhases;
        lock (_lock)
        {
            ref var ends = ref CollectionsMarshal.GetValueRefOrAddDefault(_ends, (phase, node), out _);
            ends ??= new int[3];
            ends[(int)type - 1]++;
        }

        return type == EventType.Ok;
    }

    private async Task<(EventType Type, JsonNode? Value, string? Error)> AskAsync(int client, string node, Call call)
    {
        var unanswered = call.OnlyReads ? EventType.Fail : EventType.Info;
        var timeout = workload.Patience(options.Latency);
        for (var step = call; ;)
        {
            JsonObject? reply;
            try
            {
                reply = await exchange.AskAsync(_names[client], node, ++_numbers[client], step.Request, timeout, CancellationToken.None);
            }
            catch (NodeDownException)
            {
                return (ReferenceEquals(step, call) ? EventType.Fail : unanswered, call.Value, node + Away);
            }

            if (reply is null)
                return (unanswered, call.Value, "no answer");
            if (reply["type"]?.ToString() is "error")
            {
                var error = ProtocolError.Of(reply);
                return error.Code == step.NothingThere ? (EventType.Ok, null, null)
                    : (error.IsDefinite && ReferenceEquals(step, call) ? EventType.Fail : unanswered, call.Value, $"{error.Name}: {Message.Shown(reply["text"]?.ToString() ?? "")}");
            }

            try
            {
                if (Read(step, reply) is var answer && answer.Next is null)
                    return (EventType.Ok, answer.Value, null);
                step = answer.Next;
            }
            catch (FormatException wrong)
            {
                complaints.Raise(NodeTestResult.Protocol, $"{node} answered {Message.Shown(step.Request.ToJsonString())} with {Message.Shown(reply.ToJsonString())}: {wrong.Message}.");
                return (unanswered, call.Value, wrong.Message);
            }
        }
    }

    private Answer Read(Call step, JsonObject reply)
    {
        var expected = $"{step.Request["type"]}_ok";
        if (!string.Equals(reply["type"]?.ToString(), expected, StringComparison.Ordinal))
            throw new FormatException($"the type must be {expected}");
        lock (workload)
            return step.Read(reply);
    }

    private void Record(int process, EventType type, Call call, JsonNode? value, string? error)
    {
        lock (_lock)
            _events.Add(new HistoryEvent(0, run.Now, process, type, call.Function, call.Key, value, error));
    }
}
