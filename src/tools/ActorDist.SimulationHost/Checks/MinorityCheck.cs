using ActorDist.Client;
using ActorDist.Harness.Clients;
using ActorDist.Verification.Histories;

namespace ActorDist.SimulationHost.Checks;

/// <summary>Checks what each store offers just after a partition has cut a replica off, as docs/use/guarantees.md lists it.</summary>
internal sealed class MinorityCheck(SimulatedNode cutOff, SimulatedNode inMajority)
{
    /// <summary>Longer than the stores' own timeouts.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(7);
    private static readonly object Increment = new { Act = "inc" };

    /// <summary>Returns the violation, or null. All requests start at once, because the replica soon shuts down.</summary>
    public async Task<string?> RunAsync()
    {
        var problems = await Task.WhenAll(
            ExpectAsync(isServed: true, HttpMethod.Get, "v1/registers/minority?read=stale"),
            ExpectAsync(isServed: false, HttpMethod.Get, "v1/registers/minority"),
            ExpectAsync(isServed: false, HttpMethod.Post, "v1/transactions", new { Success = new[] { new { Put = "t", Value = "x" } } }),
            ExpectAsync(isServed: false, HttpMethod.Post, "v1/recipes/sessions", new { LeaseMs = 1000 }),
            ExpectAsync(isServed: true, HttpMethod.Put, "v1/quorum/siblings/minority?w=1&sloppy=on", "x"),
            ExpectAsync(isServed: true, HttpMethod.Post, "v1/crdts/pncounter/minority?w=local", Increment),
            ExpectAsync(isServed: false, HttpMethod.Post, "v1/crdts/pncounter/minority?w=local", Increment, key: "minority"),
            ExpectAsync(isServed: false, HttpMethod.Post, "v1/crdts/aw-set/minority-set", new { Act = "add", Element = "x" }),
            ScaleAsync(),
            RetryAsync(),
            PutPartlyAsync(),
            InterruptAsync());
        return problems.Any(each => each is not null) ? $"minority: {string.Join("; ", problems.OfType<string>())}" : null;
    }

    private static Task<Reply> SendAsync(SimulatedNode node, HttpMethod method, string path, object? body = null, string? key = null)
    {
        var content = body is null ? null : NodeHttp.Json(body);
        return NodeHttp.SendAsync(
            method, new Uri(node.Spec.Http, path), content, Timeout, CancellationToken.None, ("Idempotency-Key", key));
    }

    private async Task<string?> ExpectAsync(bool isServed, HttpMethod method, string path, object? body = null, string? key = null)
    {
        var reply = await SendAsync(cutOff, method, path, body, key);
        var isRight = isServed ? reply.IsDone || (reply.Status == 404 && method == HttpMethod.Get) : reply.Status is < 200 or >= 500;
        return isRight ? null : $"{cutOff.Name} answered {method} {path}{(key is null ? "" : " under a key")} with {reply.Status}";
    }

    private async Task<string?> ScaleAsync()
    {
        var reply = await cutOff.Client.SubmitAsync(new ScalingRequest("minority", "minority/web", 1), Timeout, CancellationToken.None);
        return reply.Outcome == SubmitOutcome.Executed ? $"{cutOff.Name} executed a scaling request" : null;
    }

    /// <summary>The majority settles a retry, even after later writes have displaced its key from the register.</summary>
    private async Task<string?> RetryAsync()
    {
        const int Writes = 16;
        foreach (var number in Enumerable.Range(1, Writes).Append(1))
        {
            var reply = await IncrementAsync(number) is { IsDone: true } done ? done : await IncrementAsync(number);
            if (!reply.IsDone || (int?)reply.Json["value"] != number)
                return $"{inMajority.Name} answered the increment to {number} with {reply.Status} {reply.BodyText}";
        }

        return null;

        Task<Reply> IncrementAsync(int number) =>
            SendAsync(inMajority, HttpMethod.Post, "v1/registers/retried/increment", new { Delta = 1 }, $"increment-{number}");
    }

    private async Task<string?> PutPartlyAsync()
    {
        const string Path = "v1/quorum/siblings/partial?sloppy=false&timeout=1s";
        var put = await SendAsync(inMajority, HttpMethod.Put, $"{Path}&w=all", "x");
        var isVisible = (await SendAsync(inMajority, HttpMethod.Get, Path)).IsDone;
        return put.Known() == OperationOutcome.Failed && isVisible ? $"{inMajority.Name} shows a put that it reported as failed" : null;
    }

    /// <summary>A write to all replicas takes effect in the majority and times out. Its retry must not run it again.</summary>
    private async Task<string?> InterruptAsync()
    {
        const string Path = "v1/crdts/pncounter/interrupted";
        var first = await SendAsync(inMajority, HttpMethod.Post, $"{Path}?w=all", Increment, key: "interrupted");
        var retry = await SendAsync(inMajority, HttpMethod.Post, $"{Path}?w=all", Increment, key: "interrupted");
        var count = await inMajority.Client.CountAsync("pncounter", "interrupted", Reach.Local, CancellationToken.None);
        return (first.Known(), retry.Known(), count) is (OperationOutcome.Unknown, OperationOutcome.Unknown, 1)
            ? null
            : $"an increment of all replicas was {first.Known()}, its retry was {retry.Known()}, and {inMajority.Name} counts {count}";
    }
}
