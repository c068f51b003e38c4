using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Traffic;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Following;

/// <summary>Sends or picks one request to an application, and gathers its messages from all nodes.</summary>
internal sealed class RequestFollower(ClusterHome home, FollowPlan plan)
{
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan PickTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan QuietTime = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(3);

    /// <exception cref="ClusterException">The plan is invalid, no request came, or the node cannot follow one.</exception>
    public async Task<RequestTrace> FollowAsync(CancellationToken cancellation)
    {
        if (home.Spec.App is null)
            throw new ClusterException("follow requires a cluster that was started with --app. Add --trace to a pbm command instead.");

        var nodes = plan.Node is { Length: > 0 } name ? [home.Node(name)] : home.Running;
        if (nodes.All(node => node.State != NodeState.Running))
            throw new ClusterException($"{(nodes is [var only] ? $"{only.Name} is not" : "No node is")} running. See: cluster.sh status");

        var request = plan.Next ? await PickAsync(nodes, cancellation) : await SendAsync(nodes, cancellation);
        return await GatherAsync(request, cancellation) with { Answer = request.Answer?.Shortened().ToString() };
    }

    private static Uri RouteOf(NodeProcess node, TraceKey key, string text = "") =>
        new(node.Spec.Http, $"cluster/actors/trace?key={key}&text={Uri.EscapeDataString(text)}");

    private static ClusterException CannotFollow(NodeProcess node) =>
        new($"{node.Name} runs the stock files of Akka, so it cannot follow a request. The output of `up` says why.");

    private static async Task<NodeTrace?> ReadAsync(NodeProcess node, TraceKey key, CancellationToken cancellation)
    {
        try
        {
            return await NodeHttp.GetAsync<NodeTrace>(RouteOf(node, key), ReadTimeout, cancellation);
        }
        catch (HttpRequestException)
        {
            // The trace names this node as one without a record.
            return null;
        }
    }

    /// <summary>Checked first, so that a write is not sent in vain.</summary>
    private static async Task RequireHooksAsync(NodeProcess node, TraceKey key, CancellationToken cancellation)
    {
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, RouteOf(node, key), body: null, ReadTimeout, cancellation);
        if (reply.Status == (int)HttpStatusCode.NotImplemented)
            throw CannotFollow(node);
    }

    private static AppRoute FirstCallOf(AppRequests traffic) => traffic switch
    {
        { Check.Write: { } write } => AppRoute.Parse(write, traffic.Check.Body),
        { Plain.Routes: [var first, ..] } => AppRoute.Parse(first, traffic.Plain.Body),
        _ => throw new ClusterException("Name a route of the application, as in: cluster.sh follow \"PUT /orders/{id}\""),
    };

    private TraceKey NewKey() => new(RandomNumberGenerator.GetInt32(int.MaxValue), plan.Contents);

    private async Task<Request> SendAsync(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
    {
        var defaults = new AppRequests(new TrafficPlan { Headers = plan.Headers }, new CheckPlan { Headers = plan.Headers })
            .Complete(home.Spec.App!);
        var route = string.IsNullOrWhiteSpace(plan.Route) ? FirstCallOf(defaults) : AppRoute.Parse(plan.Route);
        var names = new CheckNames(new Random());
        var values = names.OfWrite(names.OfKey(0), number: 1, value: 1, context: null);
        var key = NewKey();
        var headers = defaults.IsChecked ? defaults.Check.Headers : defaults.Plain.Headers;
        using var caller = new AppCaller([.. headers, $"{TraceKey.Header}: {key}"], values);
        foreach (var node in nodes)
        {
            await RequireHooksAsync(node, key, cancellation);
            if (await caller.SendAsync(node.Spec, route, values, CallTimeout).WaitAsync(cancellation) is { } answer)
                return new Request(node.Name, key, answer);
        }

        throw new ClusterException($"The application does not listen for HTTP on {string.Join(", ", nodes.Select(node => node.Name))}.");
    }

    /// <summary>Several nodes may pick a request at once, so each gets its own key.</summary>
    private async Task<Request> PickAsync(IReadOnlyList<NodeProcess> nodes, CancellationToken cancellation)
    {
        using var others = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        var text = plan.Route?.Trim() ?? "";
        var waits = nodes.Select(async node =>
        {
            var key = NewKey();
            var reply = await NodeHttp.SendAsync(HttpMethod.Post, RouteOf(node, key, text), body: null, PickTimeout, others.Token);
            return (Node: node, Key: key, Reply: reply);
        }).ToList();
        var wanted = text.Length > 0 ? $" with '{text}' in its method or path" : "";
        var failure = new ClusterException($"No request{wanted} was answered within {PickTimeout.TotalSeconds:0} s. Send one meanwhile.");
        await foreach (var wait in Task.WhenEach(waits))
        {
            var (node, key, reply) = await wait;
            if (reply.IsDone)
            {
                await others.CancelAsync();
                return new Request(node.Name, key, Answer: null);
            }

            if (reply.Status == (int)HttpStatusCode.NotImplemented)
                failure = CannotFollow(node);
            else if (reply.Status == (int)HttpStatusCode.Conflict)
                failure = new ClusterException("Another command or page is already waiting for the next request. Try again after it.");
        }

        throw failure;
    }

    /// <summary>Messages may still be under way after the answer, so it reads until two readings agree and nothing is missing.</summary>
    private async Task<RequestTrace> GatherAsync(Request request, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var trace = await ReadAllAsync(request, cancellation);
        while (clock.Elapsed < MaxWait)
        {
            await Task.Delay(QuietTime, cancellation);
            var earlier = trace;
            trace = await ReadAllAsync(request, cancellation);
            var isUnderWay = trace.Rows.Any(row => row.Problem is MessageStep.NotReceived or MessageStep.Waiting);
            if (!isUnderWay && trace.Rows.SequenceEqual(earlier.Rows))
                return trace;
        }

        return trace with { Gaps = [.. trace.Gaps, $"The trace ends {MaxWait.TotalSeconds:0} s after the answer. More may follow."] };
    }

    private async Task<RequestTrace> ReadAllAsync(Request request, CancellationToken cancellation)
    {
        var running = home.Running;
        var records = (await Task.WhenAll(running.Select(node => ReadAsync(node, request.Key, cancellation)))).OfType<NodeTrace>().ToList();
        var trace = TraceJoiner.Join(request.Entry, records);
        var involved = trace.Rows.SelectMany(row => new[] { row.From, row.To }).Append(request.Entry);
        var silent = involved.Concat(running.Select(node => node.Name))
            .Except([Hop.Client, .. records.Select(record => record.Node)], StringComparer.Ordinal).Order(StringComparer.Ordinal);
        List<string> gaps = [.. trace.Gaps, .. silent.Select(node => $"No record from {node}: it is down, busy, or runs stock Akka.")];
        if (records.Exists(record => record.Hops.Count == 0 && string.Equals(record.Node, request.Entry, StringComparison.Ordinal)))
            gaps.Add($"{request.Entry} did not see the request. Only requests to an ASP.NET Core host can be followed.");
        return trace with { Gaps = gaps };
    }

    private sealed record Request(string Entry, TraceKey Key, AppAnswer? Answer);
}

/// <summary>The request to follow.</summary>
internal sealed record FollowPlan
{
    /// <summary>The call to send, or null for the project's first. With <see cref="Next"/>, text in the method and path.</summary>
    public string? Route { get; init; }

    /// <summary>Whether to wait for another client's request instead of sending one.</summary>
    public bool Next { get; init; }

    /// <summary>The node that gets the request, or null for any.</summary>
    public string? Node { get; init; }

    public IReadOnlyList<string> Headers { get; init; } = [];

    public bool Contents { get; init; }
}
