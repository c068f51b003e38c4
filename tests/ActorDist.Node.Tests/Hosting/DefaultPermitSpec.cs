using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using Xunit;

namespace ActorDist.Node.Tests.Hosting;

/// <summary>The test has a node of its own. It is in the shared node's collection only to run alone.</summary>
[Collection(typeof(OnRunningNode))]
public sealed class DefaultPermitSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_empty_node_serves_nothing_until_the_permit_that_it_names_exists()
    {
        using var data = new TemporaryDirectory();
        using var leave = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var permit = data["bootstrap-permit"];
        var options = new NodeOptions { Name = "n1", Data = data.Path, Port = TestPorts.Next(), Http = 0, Http2 = 0, Pbm = 0 };
        var node = NodeProcess.RunAsync(options with { Replicas = 1 }, leave.Token);
        try
        {
            await Eventually.HoldsAsync(() => File.Exists(data["endpoints.json"]) || node.IsCompleted, "the node listens");
            var endpoints = await File.ReadAllTextAsync(data["endpoints.json"], Cancellation);
            var address = JsonSerializer.Deserialize<Endpoints>(endpoints, JsonSerializerOptions.Web)!.Http;
            using var http = new HttpClient { BaseAddress = new Uri($"http://{address}") };

            await Eventually.HoldsAsync(() => SaysAsync(http, $" '{permit}'"), "/ready gives the command that creates the permit");
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await ReadAsync(http));

            await File.WriteAllTextAsync(permit, "", Cancellation);

            await Eventually.HoldsAsync(async () => await ReadAsync(http) == HttpStatusCode.NotFound, "the new cluster answers");
            await Eventually.HoldsAsync(() => !File.Exists(permit), "the permit is used up");
        }
        finally
        {
            await leave.CancelAsync();
            await node;
        }
    }

    [Fact]
    public async Task A_settings_file_that_spells_out_the_default_does_not_name_a_file_called_auto()
    {
        using var folder = new TemporaryDirectory();
        await File.WriteAllTextAsync(folder["node.conf"], "actordist.node.bootstrap-permit = auto", Cancellation);

        Assert.Equal("auto", HoconLayers.ReadOwn(folder["node.conf"]).GetString("actordist.node.bootstrap-permit"));
    }

    private static async Task<bool> SaysAsync(HttpClient http, string text)
    {
        using var response = await http.GetAsync(new Uri("ready", UriKind.Relative), Cancellation);
        var reasons = JsonNode.Parse(await response.Content.ReadAsStringAsync(Cancellation))!["reasons"]!.AsArray();
        return reasons.Any(reason => reason!.GetValue<string>().Contains(text, StringComparison.Ordinal));
    }

    private static async Task<HttpStatusCode> ReadAsync(HttpClient http)
    {
        using var response = await http.GetAsync(new Uri("v1/registers/town", UriKind.Relative), Cancellation);
        return response.StatusCode;
    }
}
