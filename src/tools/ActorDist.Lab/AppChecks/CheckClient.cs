using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppChecks;

/// <summary>Sends the writes and reads of a check, and records them. It works in real and in virtual time. Thread-safe.</summary>
internal sealed partial class CheckClient : IDisposable
{
    /// <summary>A reply with more values than this is not read after every write, or the run's cost would grow with its square.</summary>
    private const int AlwaysReadValues = 200;

    private static readonly TimeSpan FirstRetryPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxRetryPause = TimeSpan.FromSeconds(8);

    /// <summary>Covers a failover with Akka's default settings, and the fault before it.</summary>
    private static readonly TimeSpan RetryTime = TimeSpan.FromSeconds(150);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly AppCaller _caller;
    private volatile IReadOnlyList<NodeSpec> _nodes = [];
    private int _turn;
    private long _attempts;
    private string? _firstRedirect;

    /// <exception cref="ClusterException">A header is invalid.</exception>
    public CheckClient(CheckDefinition definition, Random random)
    {
        Definition = definition;
        History = new CheckHistory(definition, random);
        Reader = new ReplyReader(definition, History);
        _caller = new AppCaller(definition.Plan.Headers, History.Unwritten().Placeholders);
    }

    /// <summary>Gets the name of a node as soon as it has acknowledged a write.</summary>
    public Action<string>? Acknowledged { get; set; }

    /// <summary>Runs before a write or a read is sent again.</summary>
    public Action? Retrying { get; set; }

    public CheckDefinition Definition { get; }

    public CheckHistory History { get; }

    public ReplyReader Reader { get; }

    /// <summary>How long a call may take.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The header in which each write carries its <see cref="Attempt.Serial"/>, or null for none.</summary>
    public string? SerialHeader { get; init; }

    /// <summary>The nodes that take turns.</summary>
    public IReadOnlyList<NodeSpec> Nodes
    {
        get => _nodes;
        set => _nodes = value;
    }

    /// <summary>Seconds since the check began.</summary>
    public double Now => _clock.Elapsed.TotalSeconds;

    /// <summary>Sends a new write through the next node. If it is acknowledged, reads its key through another.</summary>
    /// <param name="stop">Ends the retries. A call that is under way is still awaited.</param>
    /// <param name="through">The node for the first attempt, or null for the next in turn.</param>
    public async Task<CheckStep> StepAsync(CancellationToken stop, string? through = null)
    {
        var (key, write) = History.Next(Now);

        // Each pass over the active keys starts at another node, so that every key is written through every node.
        var number = Interlocked.Increment(ref _turn);
        var turn = number + (number / CheckHistory.ActiveKeys);
        if (Nodes.Select(node => node.Name).ToList().IndexOf(through!) is >= 0 and var index)
            turn = index + Nodes.Count - 1;

        var answer = await RetryAsync(() => ThroughNextAsync(node => WriteAsync(write, node)), stop);
        write.Close();

        var stride = 1 + (key.Writes.Count / AlwaysReadValues * 2);
        if (write.Acknowledgement is null || number % stride != 0)
            return new CheckStep(write, answer, Read: null);

        CheckedRead? read = null;
        turn += number / (2 * CheckHistory.ActiveKeys) % 2;
        answer = await RetryAsync(() => ThroughNextAsync(ReadThroughAsync), stop);
        return new CheckStep(write, answer, read) { IsReadFailed = read is null };

        async Task<AppAnswer?> ReadThroughAsync(NodeSpec node)
        {
            var result = await ReadAsync(key, node);
            read = result.Read;
            return result.Answer;
        }

        // Like a load balancer, this skips nodes that do not listen.
        async Task<AppAnswer> ThroughNextAsync(Func<NodeSpec, Task<AppAnswer?>> call)
        {
            var nodes = Nodes;
            for (var tried = 0; tried < nodes.Count; tried++)
            {
                if (await call(nodes[++turn % nodes.Count]) is { } received)
                    return received;
            }

            return new AppAnswer("any node", write.Route, Status: null, "No running node listens on its HTTP port.");
        }
    }

    /// <summary>Sends a write once. Returns null if the node does not listen.</summary>
    public async Task<AppAnswer?> WriteAsync(CheckedWrite write, NodeSpec node, TimeSpan? timeout = null)
    {
        var from = Now;
        var serial = Interlocked.Increment(ref _attempts);
        string[][] numbering = SerialHeader is null ? [] : [[SerialHeader, $"{serial}"]];
        if (await _caller.SendAsync(node, Definition.Write, write.Placeholders, timeout ?? Timeout, numbering) is not { } answer)
            return null;

        var attempt = new Attempt(node.Name, from, Now, answer.Status, IsAcknowledgement(answer)) { Serial = serial, Label = write.Label };
        write.Add(attempt);
        if (attempt.IsAcknowledged)
            Acknowledged?.Invoke(node.Name);
        return answer;
    }

    /// <summary>Reads a key once, and records the read if it was answered.</summary>
    public async Task<ReadResult> ReadAsync(CheckedKey key, NodeSpec node, TimeSpan? timeout = null)
    {
        var from = Now;
        var answer = await _caller.SendAsync(node, Definition.Read, key.Placeholders, timeout ?? Timeout);
        if (answer is not ({ IsSuccess: true } or { Status: 404 or 410 }))
            return new ReadResult(answer, Read: null);

        try
        {
            var reply = answer.IsSuccess ? answer.Text : null;
            var read = new CheckedRead(node.Name, from, Now, Reader.ValuesIn(key, reply)) { Context = Reader.ContextIn(reply) };
            key.Reads.Enqueue(read);
            return new ReadResult(answer, read);
        }
        catch (FormatException e)
        {
            return new ReadResult(answer, Read: null) { Obstacle = e.Message };
        }
    }

    public void Dispose() => _caller.Dispose();

    /// <summary>The parts of an address that differ between writes: its host, and numbers and GUIDs.</summary>
    [GeneratedRegex(@"^https?://[^/]+|[0-9a-fA-F-]*[0-9][0-9a-fA-F-]*", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Variable();

    /// <summary>A web form acknowledges with a redirect, and may fail with one too. The first write shows the good kind.</summary>
    private bool IsAcknowledgement(AppAnswer answer)
    {
        if (!answer.IsSuccess && answer.Status is not (302 or 303))
            return false;

        var target = answer.IsSuccess ? "" : $"to {Variable().Replace(answer.Location ?? "", "")}";
        _firstRedirect ??= target;
        return answer.IsSuccess || string.Equals(target, _firstRedirect, StringComparison.Ordinal);
    }

    private async Task<AppAnswer> RetryAsync(Func<Task<AppAnswer>> call, CancellationToken stop)
    {
        var deadline = Now + RetryTime.TotalSeconds;
        var pause = FirstRetryPause;
        var answer = await call();
        while (Definition.Plan.Retry && answer.IsTransient && Now < deadline && !stop.IsCancellationRequested)
        {
            await Task.Delay(pause, CancellationToken.None);
            pause = pause < MaxRetryPause ? 2 * pause : pause;
            Retrying?.Invoke();
            answer = await call();
        }

        return answer;
    }
}

/// <summary>A write, the last answer that its client got, and the read that followed it, if one was answered.</summary>
internal sealed record CheckStep(CheckedWrite Write, AppAnswer Answer, CheckedRead? Read)
{
    public bool IsReadFailed { get; init; }
}

/// <summary>The answer is null if the node does not listen, and the read is null if the answer says nothing about the key.</summary>
internal sealed record ReadResult(AppAnswer? Answer, CheckedRead? Read)
{
    /// <summary>Why a successful answer could not be understood.</summary>
    public string? Obstacle { get; init; }
}
