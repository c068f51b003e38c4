using System.Net;
using System.Net.Http.Json;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.Registers;

/// <summary>An increment and a scaling request with an idempotency key. Each must apply once, however often it is retried.</summary>
internal sealed class NamedChange(IReadOnlyList<NodeProcess> nodes)
{
    private const string Name = "Order no. 1 (retry) – ä";

    /// <summary>More keys than a register stores itself, and more than a group stored in older releases.</summary>
    private const int Others = 150;

    private const int AtOnce = 16;
    private readonly string _register = $"v1/registers/named-{Guid.NewGuid():N}/increment";
    private string _group = "";
    private string _answer = "";

    /// <summary>Sends both operations, and then many others with different keys.</summary>
    public async Task MakeAsync(CancellationToken cancellation)
    {
        var created = await new GroupClient(nodes[0].Spec.Http, "named").CreateAsync($"named-{Guid.NewGuid():N}", 1000, [1], Guid.NewGuid().ToString(), cancellation);
        _group = $"v1.0/named/groups/{created.Id}";
        _answer = await AnswerAsync(0, Name, cancellation);
        await Parallel.ForAsync(0, Others, new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellation }, async (i, stop) =>
            await AnswerAsync(i, $"other {i}", stop));
    }

    /// <summary>Retries both on every node. Each must get its first response and change nothing.</summary>
    public async Task HappenedOnceAsync(CancellationToken cancellation)
    {
        for (var i = 0; i < nodes.Count; i++)
            Assert.Equal(_answer, await AnswerAsync(i, Name, cancellation));
        using var http = new HttpClient { BaseAddress = nodes[0].Spec.Http };
        Assert.Equal($"{Others + 1}", await http.GetStringAsync(_register.Replace("/increment", "", StringComparison.Ordinal), cancellation));
        Assert.Contains($"\"desiredCapacity\":{Others + 1},", await http.GetStringAsync($"{_group}/state", cancellation), StringComparison.Ordinal);
    }

    private async Task<string> AnswerAsync(int node, string name, CancellationToken cancellation)
    {
        using var http = new HttpClient { BaseAddress = nodes[node % nodes.Count].Spec.Http };
        using var incremented = await SendAsync(http, _register, name, new { delta = 1 }, cancellation);
        Assert.Equal(HttpStatusCode.OK, incremented.StatusCode);
        using var scaled = await SendAsync(http, $"{_group}/scale", name, new { change = 1 }, cancellation);
        Assert.Equal(HttpStatusCode.Accepted, scaled.StatusCode);
        return $"{await incremented.Content.ReadAsStringAsync(cancellation)} {scaled.Headers.GetValues("X-Response-Id").Single()}";
    }

    private static async Task<HttpResponseMessage> SendAsync(HttpClient http, string route, string name, object body, CancellationToken cancellation)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, route) { Content = JsonContent.Create(body) };
        request.Headers.Add("Idempotency-Key", Uri.EscapeDataString(name));
        return await http.SendAsync(request, cancellation);
    }
}
