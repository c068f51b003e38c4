using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Client;
using ActorDist.Testbed.Clients;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Soak.Workloads.Scripted;

/// <summary>One client's requests about its own objects. Each is resent to random nodes, under one idempotency key, until it is decided.</summary>
internal sealed class Script(
    WorkloadPlace place, ClientHistory history, ModelFindings findings, int client, ClientChance random, string name, CancellationToken stop)
{
    public const string Function = "request";

    public static readonly TimeSpan Think = TimeSpan.FromMilliseconds(100);

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private int _requests;

    /// <summary>A name that no other script uses.</summary>
    public string Name => name;

    public Random Random => random;

    public TimeSpan Now => TimeSpan.FromTicks(place.Run.Now / TimeSpan.NanosecondsPerTick);

    public bool ClocksAgree => place.Run.Now < place.Faults.ClocksAgreeUntil;

    /// <summary>The number of steps that have begun.</summary>
    public int Step { get; private set; }

    /// <summary>Waits for the next of at most so many steps. Returns false at the end.</summary>
    public async Task<bool> NextAsync(int steps, TimeSpan? pause = null)
    {
        await Task.Delay(pause ?? place.Pause(Think), CancellationToken.None);
        return ++Step <= steps && !stop.IsCancellationRequested;
    }

    public T Any<T>(params IReadOnlyList<T> choices) => choices[random.Next(choices.Count)];

    public Task<Reply> GetAsync(string path) => SendAsync(HttpMethod.Get, path, isKeyed: false);

    public Task<Reply> PostAsync(string path, object? body = null) => SendAsync(HttpMethod.Post, path, body);

    /// <summary>Sends one attempt beside the script's requests, such as a long poll.</summary>
    public Task<Reply> PollAsync(string path) =>
        NodeHttp.SendAsync(HttpMethod.Get, new Uri(Any(place.Nodes).Spec.Http, path), body: null, Timeout, CancellationToken.None);

    /// <exception cref="ScriptEndedException">The request stayed undecided.</exception>
    public async Task<Reply> SendAsync(HttpMethod method, string path, object? body = null, bool isKeyed = true)
    {
        var (key, json) = (isKeyed ? $"{name} {++_requests}" : null, JsonSerializer.SerializeToNode(body, NodeHttp.Format));
        Reply? decided = null;
        await history.DoAsync(client, Function, name, json, async () =>
            (await place.RetryAsync(random, AttemptAsync), decided is null ? null : (JsonNode)$"{decided.Status} {decided.BodyText}"));
        return decided ?? throw new ScriptEndedException();

        async Task<OperationOutcome> AttemptAsync()
        {
            if (decided is not null && !isKeyed)
                return OperationOutcome.Ok;
            var reply = await NodeHttp.SendAsync(
                method, new Uri(random.NextDoor(place.Nodes).Spec.Http, path), json is null ? null : NodeHttp.Json(json), Timeout, CancellationToken.None,
                ("Idempotency-Key", key));
            if (reply.Outcome != Outcome.Decided)
                return reply.Known();
            decided = reply;
            return OperationOutcome.Ok;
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
    public void Require(bool condition, string otherwise)
    {
        findings.Add(name, place.Run.Now, condition ? null : otherwise);
        if (!condition)
            throw new ScriptEndedException();
    }
}
