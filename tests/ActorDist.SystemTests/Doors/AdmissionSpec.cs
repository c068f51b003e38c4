using ActorDist.Harness.Clients;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>Each store runs one operation at a time. With n2 and n3 paused, that operation keeps its place on n1.</summary>
[FullTier]
public sealed class AdmissionSpec() : ClusterTest(
    RealCluster.Of(3, Downing.Off, "actordist.admission.max-running=1", "actordist.admission.max-wait=200ms"))
{
    private const string AddOne = """{"groupId":"acme/web","change":1}""";

    [SimulatedFact]
    public async Task A_rejected_attempt_has_no_effect_and_says_nothing_about_earlier_ones()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        using var pbm = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);
        await http.SendAsync("PUT", "v1/requests/earlier", AddOne);
        await PausePeersAsync();
        var running = Task.WhenAll(http.SendAsync("POST", "v1/registers/sold/increment"), http.SendAsync("PUT", "v1/requests/running", AddOne));
        await Task.Delay(50, Cancellation);

        await RejectedAsync("failed", http.SendAsync("POST", "v1/registers/sold/increment"));
        await RejectedAsync("unknown", http.SendAsync("POST", "v1/registers/sold/increment", key: "sale"));
        await RejectedAsync("unknown", http.SendAsync("PUT", "v1/requests/earlier", AddOne));
        await RejectedAsync("OutcomeUnknown", http.SendAsync("POST", "v1.0/acme/groups/web/scale", """{"change":1}""", "key"));
        await CommandRejectedAsync("refused", "register incr -k sold");
        await CommandRejectedAsync("unknown", "autoscale submit -i new -g acme/web -c 1");
        Assert.Equal(204, (await http.SendAsync("POST", "v1/crdts/gcounter/likes?w=local", """{"act":"inc","by":1}""")).Status);
        await ResumePeersAsync();

        Assert.All(await running, answer => Assert.Equal(200, answer.Status));
        Assert.Equal("1", (await http.SendAsync("GET", "v1/registers/sold")).Body);
        Assert.Equal(2, (int)(await http.SendAsync("GET", "v1.0/acme/groups/web/state")).Json()["group"]!["desiredCapacity"]!);

        async Task CommandRejectedAsync(string fault, string command)
        {
            Assert.Contains("overloaded", (await pbm.RunAsync(command.Split(' '), isStreaming: false, Cancellation)).Text, StringComparison.Ordinal);
            Assert.Equal(fault, pbm.LastFrame.GetProperty("fault").GetString(), ignoreCase: true);
        }
    }

    [SimulatedFact]
    public async Task A_queued_operation_is_dropped_when_its_caller_goes_away()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        using var impatient = new HttpClient { BaseAddress = Cluster.Nodes[0].Spec.Http, Timeout = TimeSpan.FromMilliseconds(30) };
        impatient.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        await PausePeersAsync();
        var running = http.SendAsync("POST", "v1/registers/dropped/increment");
        await Task.Delay(20, Cancellation);
        await Assert.ThrowsAsync<TaskCanceledException>(() => impatient.PostAsync("v1/registers/dropped/increment", content: null, Cancellation));
        await Task.Delay(20, Cancellation);
        await ResumePeersAsync();
        await running;

        Assert.Equal("1", (await http.SendAsync("GET", "v1/registers/dropped")).Body);
    }

    [SimulatedFact]
    public async Task A_client_that_gives_up_does_not_keep_the_others_out()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        using var impatient = new HttpClient { BaseAddress = Cluster.Nodes[0].Spec.Http, Timeout = TimeSpan.FromMilliseconds(30) };
        impatient.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        await http.SendAsync("POST", "v1/registers/left/increment");
        await PausePeersAsync();
        await Assert.ThrowsAsync<TaskCanceledException>(() => impatient.PostAsync("v1/registers/left/increment", content: null, Cancellation));
        await Task.Delay(20, Cancellation);
        await ResumePeersAsync();

        Assert.Equal(200, (await http.SendAsync("POST", "v1/registers/left/increment")).Status);
    }

    [SimulatedFact]
    public async Task An_operation_that_waits_for_a_quorum_gives_up_its_place_after_two_seconds()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        await PausePeersAsync();
        var stuck = http.SendAsync("PUT", "v1/requests/stuck", AddOne);
        await Task.Delay(1500, Cancellation);
        await RejectedAsync("unknown", http.SendAsync("PUT", "v1/requests/invalid", "{}"));
        await Task.Delay(400, Cancellation);

        Assert.Equal(400, (await http.SendAsync("PUT", "v1/requests/invalid", "{}")).Status);
        Assert.False(stuck.IsCompleted);
        await ResumePeersAsync();
        await stuck;
    }

    [SimulatedFact]
    public async Task The_queue_timeout_is_shortened_only_just_after_a_rejection()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        await PausePeersAsync();
        var stuck = http.SendAsync("PUT", "v1/requests/stuck", AddOne);

        foreach (var (pause, wait) in ((int, int)[])[(50, 200), (0, 20), (1100, 200)])
        {
            await Task.Delay(pause, Cancellation);
            var clock = System.Diagnostics.Stopwatch.StartNew();
            await RejectedAsync("unknown", http.SendAsync("PUT", "v1/requests/excess", AddOne));
            Assert.InRange(clock.ElapsedMilliseconds, wait - 5, wait + 50);
        }

        await ResumePeersAsync();
        await stuck;
    }

    [SimulatedFact]
    public async Task Waiting_for_a_lock_and_renewing_a_session_use_no_admission_slot()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        var (holder, waiter) = (await SessionAsync(), await SessionAsync());
        await http.SendAsync("POST", "v1/recipes/lock/deploy/acquire", $$"""{"session":"{{holder}}"}""");
        var waiting = http.SendAsync("POST", "v1/recipes/lock/deploy/acquire", $$"""{"session":"{{waiter}}","waitMs":20000}""");
        await Task.Delay(100, Cancellation);
        await PausePeersAsync();
        var running = http.SendAsync("GET", "v1/recipes/lock/deploy");
        await Task.Delay(50, Cancellation);
        var renewal = http.SendAsync("POST", "v1/recipes/sessions/renew", $$"""{"sessions":["{{holder}}"]}""");
        var release = http.SendAsync("POST", "v1/recipes/lock/deploy/release", $$"""{"session":"{{holder}}"}""");
        await RejectedAsync("failed", http.SendAsync("POST", "v1/recipes/queue/orders/put", """{"value":"x"}"""));
        await Task.Delay(100, Cancellation);
        await ResumePeersAsync();

        Assert.All(await Task.WhenAll(running, renewal, release, waiting), answer => Assert.Equal(200, answer.Status));

        async Task<string> SessionAsync() => (string)(await http.SendAsync("POST", "v1/recipes/sessions", "{}")).Json()["session"]!;
    }

    [SimulatedFact]
    public async Task The_load_command_retries_what_was_rejected()
    {
        using var http = new KeyedDoor([Cluster.Nodes[0]]);
        using var pbm = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);
        await PausePeersAsync();
        var load = pbm.RunAsync("autoscale load -n 30 -c 30".Split(' '), isStreaming: false, Cancellation);
        await Task.Delay(100, Cancellation);
        await RejectedAsync("unknown", http.SendAsync("PUT", "v1/requests/beside", AddOne));
        await ResumePeersAsync();

        Assert.Contains("30 executed", (await load).Text, StringComparison.Ordinal);
    }

    private static async Task RejectedAsync(string outcome, Task<KeyedDoor.Answer> sent)
    {
        var answer = await sent;
        Assert.Equal(503, answer.Status);
        Assert.All([$"\"{outcome}\"", "overloaded"], part => Assert.Contains(part, answer.Body, StringComparison.Ordinal));
    }

    private Task PausePeersAsync() => Task.WhenAll(Cluster.Nodes.Skip(1).Select(node => node.PauseAsync(Cancellation)));

    private Task ResumePeersAsync() => Task.WhenAll(Cluster.Nodes.Skip(1).Select(node => node.ResumeAsync(Cancellation)));
}
