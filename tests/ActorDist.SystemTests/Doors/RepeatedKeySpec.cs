using System.Net.Sockets;
using System.Text;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>
/// A retry with the same idempotency key gets the same response and changes nothing, even if its target has changed since.
/// </summary>
[FullTier]
public sealed class RepeatedKeySpec(RealCluster cluster) : SystemSpec(cluster)
{
    private const string Launch = """{"type":"launch_server","args":{"server":{"flavorRef":"1","imageRef":"i"}}}""";
    private const string Up = """[{"name":"up","cooldown":0,"type":"webhook","change":1}]""";
    private readonly string _name = $"again-{Guid.NewGuid():N}";

    private string Groups => $"v1.0/{_name}/groups";

    [Fact]
    public async Task Should_leave_a_new_group_of_the_same_name_unchanged_on_a_retry()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        await door.OnceAsync("POST", Groups, Group("web"));
        await door.OnceAsync("POST", $"{Groups}/web/scale", """{"change":2}""");
        await door.OnceAsync("POST", $"{Groups}/web/policies", Up);
        await door.OnceAsync("POST", $"{Groups}/web/policies/up/execute");
        await door.OnceAsync("PUT", $"{Groups}/web/config", """{"name":"old","cooldown":0,"minEntities":0,"maxEntities":9,"metadata":{}}""");
        await door.AllAreAnsweredTheSameAsync();

        await door.OnceAsync("DELETE", $"{Groups}/old?force=true");
        foreach (var name in (string[])["web", "old"])
            await door.OnceAsync("POST", Groups, Group(name));
        await door.OnceAsync("POST", $"{Groups}/web/policies", Up);
        await door.AllAreAnsweredTheSameAsync();
        foreach (var name in (string[])["web", "old"])
            Assert.Equal(0, await DesiredAsync(door, name));
    }

    [Fact]
    public async Task Should_leave_a_replaced_policy_and_webhook_unchanged_on_a_retry()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        await door.OnceAsync("POST", Groups, Group("web"));
        foreach (var isLast in (bool[])[false, true])
        {
            await door.OnceAsync("POST", $"{Groups}/web/policies", Up);
            await door.OnceAsync("POST", $"{Groups}/web/policies/up/webhooks", """[{"name":"alarm"}]""");
            Assert.Contains(isLast ? "answered before" : "1 desired", await ExecuteByPbmAsync(), StringComparison.Ordinal);
            if (isLast)
                break;
            await door.OnceAsync("DELETE", $"{Groups}/web/policies/up/webhooks/alarm");
            await door.OnceAsync("DELETE", $"{Groups}/web/policies/up");
        }

        await door.AllAreAnsweredTheSameAsync();
        Assert.Equal(200, (await door.SendAsync("GET", $"{Groups}/web/policies/up/webhooks/alarm")).Status);
        Assert.Equal(1, await DesiredAsync(door, "web"));
    }

    [Fact]
    public async Task Should_open_one_session_and_replay_the_item_of_a_waiting_take()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        await door.OnceAsync("POST", "v1/recipes/sessions", """{"leaseMs":60000}""");
        Assert.Equal(201, (await door.SendAsync("POST", "v1/recipes/sessions", """{"leaseMs":1000}""", _name)).Status);
        Assert.Equal(422, (await door.SendAsync("POST", "v1/recipes/sessions", """{"leaseMs":2000}""", _name)).Status);

        // Its first attempt is certain to find the queue empty.
        var queue = $"v1/recipes/queue/{_name}";
        Assert.Equal(404, (await door.SendAsync("POST", $"{queue}/take", "{}", "taker")).Status);
        await door.OnceAsync("POST", $"{queue}/put", """{"value":"milk"}""");
        var taken = await door.SendAsync("POST", $"{queue}/take", """{"waitMs":5000}""", "taker");
        Assert.Equal("milk", (string?)taken.Json()["value"]);
        Assert.Equal(taken, await door.SendAsync("POST", $"{queue}/take", """{"waitMs":5000}""", "taker"));
        await door.AllAreAnsweredTheSameAsync();
    }

    [Theory]
    [InlineData("false")]
    [InlineData("true")]
    public async Task Should_tell_a_retried_lock_wait_of_its_grant_even_after_the_release(string keepPlace)
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        var (holder, waiter, name) = (await SessionAsync(door), await SessionAsync(door), $"v1/recipes/lock/{_name}");
        var held = await door.OnceAsync("POST", $"{name}/acquire", $$"""{"session":"{{holder}}"}""");
        var waiting = door.OnceAsync("POST", $"{name}/acquire", $$"""{"session":"{{waiter}}","waitMs":20000,"keepPlace":{{keepPlace}}}""");
        Assert.Contains(waiter, (await door.SendAsync("GET", $"{name}?after={held.Json()["version"]}&waitMs=20000")).Body, StringComparison.Ordinal);
        await door.OnceAsync("POST", $"{name}/release", $$"""{"session":"{{holder}}"}""");
        Assert.Equal(200, (await waiting).Status);
        await door.OnceAsync("POST", $"{name}/release", $$"""{"session":"{{waiter}}"}""");
        await door.AllAreAnsweredTheSameAsync();
        Assert.DoesNotContain(waiter, (await door.SendAsync("GET", name)).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_leave_a_renewed_queue_position_unchanged_on_a_retry_of_its_old_wait()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        var (holder, waiter, name) = (await SessionAsync(door), await SessionAsync(door), $"v1/recipes/lock/{_name}");
        await door.OnceAsync("POST", $"{name}/acquire", $$"""{"session":"{{holder}}"}""");
        Assert.Equal(202, (await door.OnceAsync("POST", $"{name}/acquire", $$"""{"session":"{{waiter}}","waitMs":50}""")).Status);
        Assert.Equal(202, (await door.SendAsync("POST", $"{name}/acquire", $$"""{"session":"{{waiter}}"}""")).Status);
        await door.AllAreAnsweredTheSameAsync();
        Assert.Contains(waiter, (await door.SendAsync("GET", name)).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_answer_a_retry_for_a_schedule_whose_time_has_since_passed()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        await door.OnceAsync("POST", Groups, Group("web"));
        var at = DateTime.UtcNow.AddSeconds(5);
        var policy = $$"""[{"name":"soon","cooldown":0,"type":"schedule","change":1,"args":{"at":"{{at:O}}"} }]""";
        await door.OnceAsync("POST", $"{Groups}/web/policies", policy);
        Assert.True(await Polling.UntilAsync(_ => Task.FromResult(DateTime.UtcNow > at), RealCluster.Deadline, TimeSpan.FromMilliseconds(100), Cancellation));
        await door.AllAreAnsweredTheSameAsync();
        Assert.Equal(400, (await door.SendAsync("POST", $"{Groups}/web/policies", policy, "too late")).Status);
    }

    [Fact]
    public async Task Should_take_a_key_in_utf_8_and_in_latin_1_as_the_same_key()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        foreach (var key in (string[])["café", Encoding.Latin1.GetString("café"u8)])
            Assert.Equal(1, (int?)(await door.SendAsync("POST", $"v1/registers/{_name}/increment", key: key)).Json()["value"]);
    }

    [Fact]
    public async Task Should_keep_the_connection_after_an_answer_without_a_body()
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(NodeSpec.Loopback, Cluster.Nodes[0].Spec.HttpPort, Cancellation);
        var put = $"PUT /v1/quorum/again/{_name} HTTP/1.1\r\nHost: localhost\r\nIdempotency-Key: k\r\nContent-Length: 1\r\n";
        await socket.GetStream().WriteAsync(Encoding.ASCII.GetBytes($"{put}\r\nv{put}Connection: close\r\n\r\nv"), Cancellation);
        using var answers = new StreamReader(socket.GetStream());
        Assert.Equal(2, (await answers.ReadToEndAsync(Cancellation).WaitAsync(RealCluster.Deadline, Cancellation)).AsSpan().Count("HTTP/1.1 204"));
    }

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    public async Task Should_recognise_a_request_in_any_spelling(string firstEnding)
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        var counter = $"crdts/pncounter/{_name}";
        Assert.Equal(204, (await door.SendAsync("POST", $"v1/{counter}{firstEnding}?w=all", """{"act":"inc","by":1}""", "k")).Status);
        foreach (var route in (string[])[$"v1/{counter}?w=all", $"v1/{counter}/?W=all", $"V1/{counter}?w=%61ll"])
        {
            Assert.Equal(422, (await door.SendAsync("POST", route, """{"act":"inc","by":2}""", "k")).Status);
            Assert.Equal(204, (await door.SendAsync("POST", route, """{ "by": 1, "act": "inc", "value": null }""", "k")).Status);
        }

        Assert.Equal(1, (int?)(await door.SendAsync("GET", $"v1/{counter}?r=all")).Json()["value"]);
    }

    [Fact]
    public async Task Should_not_treat_a_key_reused_with_another_context_or_object_as_a_retry()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        var route = $"v1/quorum/again/{_name}";
        foreach (var status in (int[])[204, 422])
        {
            await door.OnceAsync("PUT", route, "milk");
            await door.SendAsync("GET", route);
            Assert.Equal(status, (await door.SendAsync("DELETE", route, key: "k", context: door.LastContext)).Status);
        }

        Assert.Equal(204, (await door.SendAsync("PUT", $"{route}%2Fa", "tea", "k")).Status);
        Assert.Equal(422, (await door.SendAsync("PUT", $"{route}%252Fa", "tea", "k")).Status);
    }

    /// <summary>One case for each row of the table in docs/use/retries-and-idempotency-keys.md. In a route or body, @ is the resource and # a number.</summary>
    [Theory]
    [InlineData("POST", "v1/registers/@/increment", """{"delta":#}""", 422, false)]
    [InlineData("POST", "v1/recipes/queue/@/put", """{"value":"#"}""", 422, false)]
    [InlineData("POST", "v1/recipes/sessions", """{"leaseMs":#000,"owner":"@"}""", 422, true)]
    [InlineData("POST", "v1/transactions", """{"success":[{"increment":"@","delta":#}]}""", 422, true)]
    [InlineData("POST", "v1.0/@/groups/web/scale", """{"change":#}""", 422, false)]
    [InlineData("PUT", "v1/quorum/again/@", "#", 422, false)]
    [InlineData("POST", "v1/crdts/pncounter/@", """{"act":"inc","by":#}""", 422, false)]
    [InlineData("PUT", "v1/requests/KEY", """{"groupId":"@","change":#}""", 409, true)]
    public async Task Should_compare_and_scope_a_key_as_documented(string method, string route, string body, int mismatch, bool isClusterWide)
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        foreach (var tenant in route.Contains("groups", StringComparison.Ordinal) ? "ab" : "")
            Assert.Equal(201, (await door.SendAsync("POST", $"v1.0/{_name}{tenant}/groups", Group("web"), _name)).Status);

        Assert.InRange(await SendAsync("a", '1'), 200, 204);
        Assert.Equal(mismatch, await SendAsync("a", '2'));
        Assert.InRange(await SendAsync("a", '1'), 200, 204);
        Assert.InRange(await SendAsync("b", '2'), isClusterWide ? mismatch : 200, isClusterWide ? mismatch : 204);

        async Task<int> SendAsync(string resource, char number)
        {
            return (await door.SendAsync(method, Fill(route), Fill(body), $"{_name}-key")).Status;

            string Fill(string text) => text.Replace('#', number)
                .Replace("@", _name + resource, StringComparison.Ordinal).Replace("KEY", _name, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Should_replay_a_rejection_after_its_cause_is_gone()
    {
        using var door = new KeyedDoor(Cluster.Nodes);
        var (register, queue, set) = ($"v1/registers/{_name}", $"v1/recipes/queue/{_name}", $"v1/crdts/2p-set/{_name}?w=all");
        await door.OnceAsync("PUT", register, "text");
        await door.OnceAsync("POST", Groups, Group("web"));
        await door.OnceAsync("POST", $"{Groups}/web/pause");
        var first = await SendAllAsync("first");
        Assert.All(first, answer => Assert.InRange(answer.Status, 400, 499));

        await door.OnceAsync("PUT", register, "1");
        await door.OnceAsync("POST", $"{queue}/put", """{"value":"milk"}""");
        await door.OnceAsync("POST", $"{Groups}/web/resume");
        await door.OnceAsync("POST", set, """{"act":"add","element":"red"}""");

        Assert.Equal(first, await SendAllAsync("first"));
        Assert.All(await SendAllAsync("second"), answer => Assert.InRange(answer.Status, 200, 204));

        Task<KeyedDoor.Answer[]> SendAllAsync(string key) => Task.WhenAll(
            door.SendAsync("POST", $"{register}/increment", key: key),
            door.SendAsync("POST", $"{queue}/take", "{}", key),
            door.SendAsync("POST", $"{Groups}/web/scale", """{"change":1}""", key),
            door.SendAsync("POST", set, """{"act":"remove","element":"red"}""", key));
    }

    private static string Group(string name) => $$"""{"groupConfiguration":{"name":"{{name}}","cooldown":0,"minEntities":0},"launchConfiguration":{{Launch}}}""";

    private static async Task<string> SessionAsync(KeyedDoor door) =>
        (string)(await door.SendAsync("POST", "v1/recipes/sessions", """{"leaseMs":60000}""")).Json()["session"]!;

    private async Task<int?> DesiredAsync(KeyedDoor door, string group) =>
        (int?)(await door.SendAsync("GET", $"{Groups}/{group}/state")).Json()["group"]?["desiredCapacity"];

    private async Task<string> ExecuteByPbmAsync()
    {
        var result = await Script.RunAsync(
            "scripts/pbm", Path.GetTempPath(), $"{NodeSpec.Loopback}:{Cluster.Nodes[0].Spec.PbmPort}", "autoscale", "execute", "-g", $"{_name}/web", "-p", "up", "-k", "alarm 7");
        Assert.True(result.ExitCode == 0, result.ToString());
        return result.Output;
    }
}
