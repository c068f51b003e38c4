using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using PlainAkka.Tests;
using Xunit;

namespace ActorDist.Examples.Tests;

/// <summary>Runs the first chapter of the code guide on three processes, with the example's own settings.</summary>
[FullTier]
public sealed class PlainAkkaProcessSpec : IDisposable
{
    private readonly int[] _ports = FreePorts.Take(6);
    private readonly List<Process> _nodes = [];
    private readonly ConcurrentQueue<(int Node, string Line)> _log = [];
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    [Fact]
    public async Task Requests_and_values_survive_the_kill_of_the_oldest_node()
    {
        int[] nodes = [1, 2, 3];
        _nodes.AddRange(nodes.Select(Start));
        foreach (var node in nodes)
            await AwaitLogAsync(node, $"Member {_ports[node - 1]} is Up");

        await SendAsync(HttpMethod.Put, 1, "requests/r1?servers=2");
        await SendAsync(HttpMethod.Put, 1, "values/dinner?value=pizza");
        await SendAsync(HttpMethod.Put, 2, "values/dinner?value=sushi");

        _nodes[0].Kill();
        await AwaitLogAsync(2, $"Member {_ports[0]} is unreachable");
        await AwaitLogAsync(2, $"Member {_ports[0]} is Removed");

        Assert.True((bool)(await SendAsync(HttpMethod.Put, 2, "requests/r1?servers=2"))["duplicate"]!);
        Assert.Equal(2, (int)(await SendAsync(HttpMethod.Get, 3, "servers"))["servers"]!);
        var dinner = await SendAsync(HttpMethod.Get, 3, "values/dinner");
        Assert.Equal("pizza sushi", ValuesOf(dinner));
        Assert.Equal("buffet", ValuesOf(await SendAsync(HttpMethod.Put, 3, "values/dinner?value=buffet", dinner["clock"])));
    }

    public void Dispose()
    {
        _http.Dispose();
        foreach (var node in _nodes)
        {
            node.Kill();
            node.WaitForExit();
            node.Dispose();
        }
    }

    /// <summary>A put that was sent again after a timeout is its own sibling.</summary>
    private static string ValuesOf(JsonNode reply) =>
        string.Join(' ', reply["values"]!.AsArray().GetValues<string>().Distinct(StringComparer.Ordinal));

    private Process Start(int node)
    {
        var arguments = $"PlainAkka.dll {node} --http-port {_ports[node + 2]} --akka-ports {string.Join(',', _ports[..3])}";
        var process = Process.Start(
            new ProcessStartInfo("dotnet", arguments) { WorkingDirectory = AppContext.BaseDirectory, UseShellExecute = false, RedirectStandardOutput = true })!;
        process.OutputDataReceived += (_, line) => _log.Enqueue((node, line.Data ?? ""));
        process.BeginOutputReadLine();
        return process;
    }

    private Task AwaitLogAsync(int node, string text) => Eventually.HoldsAsync(
        () => _log.Any(entry => entry.Node == node && entry.Line.Contains(text, StringComparison.Ordinal)),
        () => $"node {node} did not log '{text}':\n{string.Join('\n', _log)}");

    private async Task<JsonNode> SendAsync(HttpMethod method, int node, string path, JsonNode? body = null)
    {
        var (status, text) = (default(HttpStatusCode), "");
        await Eventually.HoldsAsync(
            async () =>
            {
                using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{_ports[node + 2]}/{path}");
                request.Content = body is null ? null : JsonContent.Create(body);
                using var response = await _http.SendAsync(request);
                (status, text) = (response.StatusCode, await response.Content.ReadAsStringAsync());
                return status != HttpStatusCode.GatewayTimeout;
            },
            () => $"{path}: {text}");
        Assert.Equal(HttpStatusCode.OK, status);
        return JsonNode.Parse(text)!;
    }
}
