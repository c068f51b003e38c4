using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Cloud;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.NodeVerification.Workloads.Scripted;

/// <summary>One client's requests about its own objects. Each is resent to random nodes, under one idempotency key, until it is decided.</summary>
internal sealed class Script(
    WorkloadPlace place, ClientHistory history, ModelFindings findings, int client, ClientRandom random, string name, CancellationToken stop)
{
    public const string Function = "request";
    public const string ContextHeader = "Quorum-Context";

    public static readonly TimeSpan Think = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly long _began = place.Run.Now;
    private readonly Queue<Func<Task<string?>>> _finalChecks = new();
    private readonly List<Func<RestorePoint, Task<string?>>> _resumeChecks = [], _restoreChecks = [];
    private TrackedObject? _tracked;
    private int _requests;

    /// <summary>A name that no other script uses.</summary>
    public string Name => name;

    public WorkloadPlace Place => place;

    public Random Random => random;

    public IReadOnlyList<NodeProcess> Replicas => [.. place.Nodes.Take(place.Faults.Replicas)];

    public CloudClient? Cloud => place.Cloud?.Client;

    public TimeSpan Now => TimeSpan.FromTicks(place.Run.Now / TimeSpan.NanosecondsPerTick);

    public bool ClocksAgree => place.Faults.ClocksAgree(place.Run.Now);

    /// <summary>The nodes honour an idempotency key for at least this long.</summary>
    public TimeSpan KeyLifetime => place.RetryFor;

    /// <summary>The number of steps that have begun.</summary>
    public int Step { get; private set; }

    /// <summary>Whether the script's checker could not reach a verdict.</summary>
    public bool GaveUp { get; private set; }

    public bool ChecksRestore => _restoreChecks.Count > 0;

    /// <summary>Another client, which works on the same objects at the same time.</summary>
    public Script Fork(int other) =>
        new(place, history, findings, other, new ClientRandom(random.Next(), isWary: other % 2 == 1, TimeProvider.System), name, stop);

    /// <summary>Ends the script, and makes the workload's verdict unknown.</summary>
    public void GiveUp()
    {
        GaveUp = true;
        throw new ScriptEndedException();
    }

    /// <summary>Shows an action in the timeline that is not a request to a node.</summary>
    public void Note(string action, string text) =>
        history.End(client, history.Invoke(client, action, name, input: null), OperationOutcome.Ok, text);

    /// <summary>Pauses before the next step. Returns false at the step limit or when the run stops.</summary>
    public async Task<bool> NextAsync(int steps, TimeSpan? pause = null)
    {
        _tracked?.EndStep(place.Run.Now);
        await Task.Delay(pause ?? place.Pause(Think), CancellationToken.None);
        if (++Step > steps || stop.IsCancellationRequested)
            return false;
        _tracked?.BeginStep(place.Run.Now);
        return true;
    }

    /// <summary>Records the model's state after each step, to check a restore. Call it before the object's first write.</summary>
    public void Track(TrackedObject tracked)
    {
        _tracked = tracked;
        tracked.BeginStep(place.Run.Now);
        AfterRestore(point => tracked.CompareAsync(place, point));
    }

    /// <summary>Adds a check of a restored or recovered cluster. It returns the violation, or null.</summary>
    public void AfterRestore(Func<RestorePoint, Task<string?>> check) => _restoreChecks.Add(check);

    /// <summary>Adds a check for <see cref="ResumeAsync"/>.</summary>
    public void OnResume(Func<RestorePoint, Task<string?>> check) => _resumeChecks.Add(check);

    /// <inheritdoc cref="ISoakWorkload.ResumeAsync"/>
    public Task<string?> ResumeAsync(RestorePoint point) => CheckAsync(_resumeChecks, point);

    /// <inheritdoc cref="ISoakWorkload.CheckRestoredAsync"/>
    public Task<string?> CheckRestoredAsync(RestorePoint point) => CheckAsync(_restoreChecks, point);

    public T Any<T>(params IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    public Task<Reply> GetAsync(string path) => SendAsync(HttpMethod.Get, path, isKeyed: false);

    public Task<Reply> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    /// <summary>Sends one attempt beside the script's requests, such as a long poll.</summary>
    public Task<Reply> PollAsync(string path) =>
        NodeHttp.SendAsync(HttpMethod.Get, new Uri(Any(place.Nodes).Spec.Http, path), body: null, Timeout, CancellationToken.None);

    /// <exception cref="ScriptEndedException">The request stayed undecided.</exception>
    public Task<Reply> SendAsync(HttpMethod method, string path, object? body = null, bool isKeyed = true) =>
        SendAsync(method, path, body, isKeyed ? $"{name} {++_requests}" : null);

    /// <exception cref="ScriptEndedException">The request stayed undecided.</exception>
    public async Task<Reply> SendAsync(HttpMethod method, string path, object? body, string? key)
    {
        var json = JsonSerializer.SerializeToNode(body, NodeHttp.Format);
        Reply? decided = null;
        await history.DoAsync(client, Function, name, json, async () =>
            (await place.RetryAsync(random, TryAsync), decided is null ? null : (JsonNode)$"{decided.Status} {decided.BodyText}"));
        return decided ?? throw new ScriptEndedException();

        async Task<OperationOutcome> TryAsync()
        {
            if (decided is not null && key is null)
                return OperationOutcome.Ok;
            var reply = await NodeHttp.SendAsync(
                method, new Uri(random.NextOf(place.Nodes).Spec.Http, path), json is null ? null : NodeHttp.Json(json), Timeout, CancellationToken.None,
                ("Idempotency-Key", key));
            if (reply.Outcome != Outcome.Decided)
                return reply.Known();
            decided = reply;
            return OperationOutcome.Ok;
        }
    }

    /// <summary>Sends one attempt to a random node, and returns its reply even if that decides nothing.</summary>
    public Task<Reply> AttemptAsync(HttpMethod method, string path, object? body = null, string? key = null, TimeSpan? timeout = null) =>
        RecordAsync(method, new Uri(random.NextOf(place.Nodes).Spec.Http, path), body, timeout ?? Timeout, ("Idempotency-Key", key));

    /// <summary>Sends one attempt to one node, for the stores in which a resend could apply again.</summary>
    /// <exception cref="ScriptEndedException">The request stayed undecided, or a disk may have been lost since the script began.</exception>
    public async Task<Reply> OnceAsync(NodeProcess node, HttpMethod method, string path, object? body = null, string? context = null)
    {
        var reply = await RecordAsync(method, new Uri(node.Spec.Http, path), body, Timeout, (ContextHeader, context));
        if (place.Faults.IsStable(_began, place.Run.Now))
            return reply.Outcome == Outcome.Decided ? reply : throw new ScriptEndedException();
        // Pause before ending, or the next script would at once create more objects that it cannot check either.
        await Task.Delay(Interval, CancellationToken.None);
        throw new ScriptEndedException();
    }

    /// <summary>Adds a check that must pass soon after all faults have ended. It returns the problem, or null.</summary>
    public void AtTheEnd(Func<Task<string?>> check) => _finalChecks.Enqueue(check);

    /// <exception cref="ScriptEndedException">A final check did not pass.</exception>
    public async Task FinishAsync(CancellationToken cancellation)
    {
        while (_finalChecks.TryDequeue(out var check))
        {
            var problem = await WorkloadPlace.EventuallyAsync(check, cancellation);
            Require(problem is null, $"{problem}");
        }
    }

    /// <summary>Reads all pages of a listing.</summary>
    public async Task<List<JsonNode>> ListAsync(string path, string field)
    {
        const int MostPages = 50;
        List<JsonNode> items = [];
        for (var (after, pages) = ((string?)"", 0); after is not null; pages++)
        {
            var page = await GetAsync($"{path}&limit={random.Next(1, 5)}{(after.Length == 0 ? "" : $"&after={Uri.EscapeDataString(after)}")}");
            Require(page.IsDone && pages < MostPages, $"page {pages + 1} of {path} has status {page.Status}");
            items.AddRange(page.Json[field]!.AsArray()!);
            after = page.Text("next");
        }

        return items;
    }

    /// <exception cref="ScriptEndedException">They differ.</exception>
    public void Expect<T>(string what, T expected, T actual) =>
        Require(EqualityComparer<T>.Default.Equals(expected, actual), $"{what} is '{actual}', but the model has '{expected}'");

    /// <inheritdoc cref="Expect"/>
    public void ExpectAll(string what, IEnumerable<string> expected, IEnumerable<string> actual) =>
        Expect(what, string.Join(", ", expected), string.Join(", ", actual));

    /// <exception cref="ScriptEndedException">The condition is false.</exception>
    public void Require(bool condition, string otherwise, double? atSeconds = null)
    {
        findings.Add(name, (long?)(atSeconds * 1e9) ?? place.Run.Now, condition ? null : otherwise);
        if (!condition)
            throw new ScriptEndedException();
    }

    private async Task<string?> CheckAsync(List<Func<RestorePoint, Task<string?>>> checks, RestorePoint point)
    {
        try
        {
            return await checks.FirstViolationAsync(check => check(point)) is { } violation ? $"{name}: {violation}" : null;
        }
        catch (ScriptEndedException)
        {
            return findings.HasFailed ? findings.Judge().Sentence : $"{name}: a request stayed undecided";
        }
    }

    private async Task<Reply> RecordAsync(HttpMethod method, Uri at, object? body, TimeSpan timeout, (string Name, string? Value) header)
    {
        var json = JsonSerializer.SerializeToNode(body, NodeHttp.Format);
        Reply reply = null!;
        await history.DoAsync(client, Function, name, json, async () =>
        {
            reply = await NodeHttp.SendAsync(
                method, at, json is null ? null : NodeHttp.Json(json), timeout, CancellationToken.None, header);
            var text = $"{reply.Status} {reply.BodyText}{(header.Value is null ? "" : $" ({header.Name}: {header.Value})")}";
            return (reply.Outcome == Outcome.Decided ? OperationOutcome.Ok : reply.Known(), (JsonNode)text);
        });
        return reply;
    }
}
