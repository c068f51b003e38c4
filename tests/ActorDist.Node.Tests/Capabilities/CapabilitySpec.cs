using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Node.Capabilities;
using ActorDist.Node.Configuration;
using ActorDist.Node.Hosting;
using ActorDist.Node.Tests.Commands;
using Akka.Actor;
using Akka.Hosting;
using Xunit;

namespace ActorDist.Node.Tests.Capabilities;

/// <summary>As CONTRIBUTING.md promises, registering one capability class makes the feature available through every API.</summary>
[FullTier]
public sealed class CapabilitySpec : IDisposable
{
    private readonly TemporaryDirectory _folder = new();

    [Fact]
    public async Task A_registered_capability_is_available_through_every_api()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var leave = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var options = new NodeOptions
        {
            Name = "n1",
            Data = _folder.Path,
            Port = TestPorts.Next(),
            Http = 0,
            Http2 = 0,
            Pbm = 0,
            Replicas = 1,
            Profile = "lab",
        };
        await File.WriteAllTextAsync(_folder["bootstrap-permit"], "", cancel);
        var node = NodeProcess.RunAsync(options, [new TallyCapability()], leave.Token);
        try
        {
            var endpoints = _folder["endpoints.json"];
            await Eventually.HoldsAsync(() => File.Exists(endpoints) || node.IsCompleted, "the node's doors are open");
            var doors = JsonSerializer.Deserialize<Endpoints>(await File.ReadAllTextAsync(endpoints, cancel), JsonSerializerOptions.Web)!;
            using var http = new HttpClient { BaseAddress = new Uri($"http://{doors.Http}") };
            await Eventually.HoldsAsync(async () => (await http.GetAsync("/ready", cancel)).IsSuccessStatusCode, "the node is ready");

            // These calls use the capability's route, service and state machine.
            Assert.Equal(new TallyBody(1), await CountAsync(http));
            Assert.Equal(new TallyBody(2), await CountAsync(http));

            var api = (await http.GetFromJsonAsync<JsonObject>("/openapi/tallies.json", cancel))!;
            var answer = api["paths"]!["/v1/tallies/{name}"]!["post"]!["responses"]!["200"]!["content"]!["application/json"]!["schema"]!;
            Assert.Equal("count", Assert.Single(answer["properties"]!.AsObject()).Key);
            Assert.Contains("/v1/tallies/{name}", (await http.GetFromJsonAsync<JsonObject>("/openapi.json", cancel))!["paths"]!.AsObject().Select(path => path.Key), StringComparer.Ordinal);

            var overview = (await http.GetFromJsonAsync<JsonObject>("/cluster/overview", cancel))!;
            Assert.Contains("tallies", overview["features"]!.AsArray().Select(feature => (string?)feature), StringComparer.Ordinal);

            Assert.Contains("actordist_tallies_counted_total", await http.GetStringAsync("/metrics", cancel), StringComparison.Ordinal);

            using var commands = await RawClient.GreetAsync(IPEndPoint.Parse(doors.Pbm).Port);
            Assert.Equal("3", await RunAsync(commands, "tally", "count", "-n", "visits"));
            Assert.Equal("visits", await RunAsync(commands, "names", "list", "-k", "tally"));
        }
        finally
        {
            await leave.CancelAsync();
            Assert.Equal(0, await node);
        }
    }

    [Fact]
    public async Task A_capability_whose_actor_keeps_failing_shows_in_the_doctor_and_the_summary()
    {
        var cancel = TestContext.Current.CancellationToken;
        using var leave = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var web = TestPorts.Next();
        var options = new NodeOptions { Name = "n1", Data = _folder.Path, Port = TestPorts.Next(), Http = web, Http2 = 0, Pbm = 0, Replicas = 1 };
        await File.WriteAllTextAsync(_folder["bootstrap-permit"], "", cancel);
        var node = NodeProcess.RunAsync(options, [new FailingCapability()], leave.Token);
        try
        {
            await Eventually.HoldsAsync(() => File.Exists(_folder["endpoints.json"]) || node.IsCompleted, "the node listens");
            using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{web}") };
            await ShowsAsync(http, "/v1/doctor", "\"check\":\"restarts\",\"status\":\"warning\",\"message\":\"/user/failing: ");
            await ShowsAsync(http, "/v1/health", "n1: /user/failing: The actor keeps failing");
        }
        finally
        {
            await leave.CancelAsync();
            Assert.Equal(0, await node);
        }

        async Task ShowsAsync(HttpClient http, string route, string text)
        {
            var body = "";
            await Eventually.HoldsAsync(
                async () => (body = await (await http.GetAsync(route, cancel)).Content.ReadAsStringAsync(cancel))
                    .Contains(text, StringComparison.Ordinal),
                () => body);
        }
    }

    public void Dispose() => _folder.Dispose();

    private static async Task<TallyBody?> CountAsync(HttpClient http)
    {
        using var answer = await http.PostAsync("/v1/tallies/visits", content: null, TestContext.Current.CancellationToken);
        return await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<TallyBody>(TestContext.Current.CancellationToken);
    }

    private static async Task<string?> RunAsync(RawClient commands, params string[] words)
    {
        await commands.SendAsync(JsonSerializer.Serialize(new { type = "run", id = 1, words }));
        return (await commands.ReadAsync())!.Value.GetProperty("msg").GetString();
    }

    private sealed class FailingCapability : Capability
    {
        public override void AddActors(AkkaConfigurationBuilder akka, IServiceProvider services) =>
            akka.WithActors((system, _) => system.ActorOf(Props.Create<FailingActor>(), "failing"));
    }

    private sealed class FailingActor : UntypedActor, IWithTimers
    {
        public ITimerScheduler Timers { get; set; } = null!;

        protected override void PreStart() => Timers.StartSingleTimer("work", "work", TimeSpan.FromMilliseconds(200));

        protected override void OnReceive(object message) => throw new IOException("offline");
    }
}
