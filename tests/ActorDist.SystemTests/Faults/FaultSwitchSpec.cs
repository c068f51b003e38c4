using System.Net;
using System.Text;
using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Faults;

/// <summary>
/// A partition of five real nodes by <c>pbm fault</c>, over either channel of the registers.
/// </summary>
[FullTier]
public sealed class FaultSwitchSpec() : ClusterTest(RealCluster.Of(5, Downing.Off, "actordist.registers.operation-timeout=2s"))
{
    private static readonly string[] Majority = ["n1", "n2", "n3"];
    private static readonly string[] Minority = ["n4", "n5"];
    private readonly HttpClient _http = new() { Timeout = RealCluster.Deadline };

    // Each test starts the cluster itself, with the channel that it tests.
    public override ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public override ValueTask DisposeAsync()
    {
        _http.Dispose();
        return base.DisposeAsync();
    }

    [Fact]
    public async Task Should_partition_membership_and_registers_and_then_heal_them()
    {
        await StartAsync(5, "stream");
        var nodes = Home.Nodes;
        var uids = await UidsAsync(nodes[0]);
        await Eventually.HoldsAsync(async () => (await PutAsync("n4", "before")).StatusCode == HttpStatusCode.NoContent, "n4 writes");

        var made = await FaultAsync("n1", "partition", "-a", "n1,n2,n3", "-b", "n4,n5");
        Assert.Equal(12, made.GetProperty("links").GetArrayLength());
        Assert.Empty(made.GetProperty("notMade").EnumerateArray());

        // The nodes need time to notice the partition, so poll until both sides have.
        await Eventually.HoldsAsync(async () => await UnreachableAsync("n1") is "n4 n5" && await UnreachableAsync("n4") is "n1 n2 n3", "unreachable");
        Assert.Equal(HttpStatusCode.NoContent, (await PutAsync("n1", "majority")).StatusCode);
        using (var refused = await PutAsync("n5", "minority"))
        {
            Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
            var body = JsonDocument.Parse(await refused.Content.ReadAsStringAsync(Cancellation)).RootElement;
            Assert.Contains(body.GetProperty("outcome").GetString(), (string[])["failed", "unknown"]);
        }

        // Ask on the minority side. Fault commands use another channel, which the partition does not affect.
        var status = await FaultAsync("n5", "status");
        foreach (var (from, to) in Majority.SelectMany(one => Minority.SelectMany(other => ((string, string)[])[(one, other), (other, one)])))
            Assert.True(Dropped(status, "akka", from, to) > 0, $"{from} -> {to}: nothing was dropped: {status.GetRawText()}");
        Assert.Equal(0, Dropped(status, "akka", "n1", "n2"));
        Assert.Equal(0, Dropped(status, "akka", "n5", "n4"));
        Assert.True(Minority.Sum(from => Majority.Sum(to => Dropped(status, "stream", from, to))) > 0, status.GetRawText());
        Assert.True(Majority.Sum(from => Minority.Sum(to => Dropped(status, "stream", from, to))) > 0, status.GetRawText());

        Assert.True((await FaultAsync("n4", "heal")).GetProperty("made").GetBoolean());
        await Eventually.HoldsAsync(
            async () => (await Task.WhenAll(nodes.Select(node => UnreachableAsync(node.Name)))).All(names => names.Length == 0), "reachable");
        Assert.Equal(uids, await UidsAsync(nodes[0]));
        await Eventually.HoldsAsync(async () => (await PutAsync("n5", "healed")).StatusCode == HttpStatusCode.NoContent, "n5 writes");
        Assert.Equal("healed", await _http.GetStringAsync(Url("n1", "v1/registers/side"), Cancellation));

        // Any node can also inject process faults: n2 is paused and resumes by itself, and n5 is killed.
        Assert.True((await FaultAsync("n1", "pause", "-n", "n2", "--for", "2s")).GetProperty("made").GetBoolean());
        await Eventually.HoldsAsync(() => Home.Node("n2").State == NodeState.Paused, "n2 stands still");
        await Eventually.HoldsAsync(() => Home.Node("n2").State == NodeState.Running, "n2 goes on");
        Assert.True((await FaultAsync("n1", "kill", "-n", "n5")).GetProperty("made").GetBoolean());
        await Eventually.HoldsAsync(() => Home.Node("n5").State == NodeState.Ended, "n5 has ended");
    }

    [Fact]
    public async Task Should_report_an_unreachable_node_and_the_faults_that_were_not_applied()
    {
        await StartAsync(3, "akka");
        await Home.Node("n3").PauseAsync(Cancellation);

        // Either end can cut a link, but only n3 can slow what n3 sends.
        var cut = await FaultAsync("n1", "cut", "--from", "n1", "--to", "n3");
        Assert.Equal("unknown", Outcome(cut, "n3"));
        Assert.True(cut.GetProperty("made").GetBoolean());
        var slow = await PbmAsync("n1", "fault", "slow", "--delay", "100ms", "--from", "n3", "--to", "n2", "--one-way");
        Assert.Equal(1, slow.ExitCode);
        Assert.Contains("slow | not made | 0 of 1 links", slow.Output, StringComparison.Ordinal);

        // n3 got the fault commands while it was paused, and is now healed. It must not apply those commands late.
        await Home.Node("n3").ResumeAsync(Cancellation);
        Assert.Equal("applied", Outcome(await FaultAsync("n1", "heal"), "n3"));
        await Eventually.HoldsAsync(async () => await UnreachableAsync("n1") is "", "reachable");
        var status = await FaultAsync("n2", "status");
        Assert.All(status.GetProperty("nodes").EnumerateArray(), node => Assert.Empty(node.GetProperty("rules").EnumerateArray()));
    }

    private Task StartAsync(int nodes, string channel)
    {
        var spec = Home.Spec;
        Home.Save(spec with { Nodes = [.. spec.Nodes.Take(nodes)], Replicas = nodes, Settings = [.. spec.Settings, $"actordist.registers.channel={channel}"] });
        return Cluster.ResetAsync(Cancellation);
    }

    /// <summary>Frames that the sender dropped.</summary>
    private static long Dropped(JsonElement status, string channel, string from, string to) => status.GetProperty("nodes").EnumerateArray()
        .Single(node => node.GetProperty("node").ValueEquals(from)).GetProperty("links").EnumerateArray()
        .Where(link => link.GetProperty("from").ValueEquals(from) && link.GetProperty("to").ValueEquals(to)
            && link.GetProperty("channel").ValueEquals(channel))
        .Sum(link => link.GetProperty("dropped").GetInt64());

    private static string Outcome(JsonElement report, string node) => report.GetProperty("nodes").EnumerateArray()
        .Single(outcome => outcome.GetProperty("node").ValueEquals(node)).GetProperty("outcome").GetString()!;

    private Uri Url(string node, string route) => new(Home.Node(node).Spec.Http, route);

    private async Task<HttpResponseMessage> PutAsync(string node, string value) =>
        await _http.PutAsync(Url(node, "v1/registers/side"), new StringContent(value, Encoding.UTF8), Cancellation);

    private async Task<string> UnreachableAsync(string node)
    {
        var members = await Home.Node(node).Client.MembersAsync(Cancellation);
        return string.Join(' ', members.Unreachable.Select(member => member.Name).Order(StringComparer.Ordinal));
    }

    private async Task<string[]> UidsAsync(NodeProcess node)
    {
        var members = JsonDocument.Parse(await _http.GetStringAsync(Url(node.Name, "cluster/members"), Cancellation)).RootElement;
        return [.. members.GetProperty("members").EnumerateArray().Select(member => member.GetProperty("nodeUid").GetString()!)];
    }

    private async Task<JsonElement> FaultAsync(string node, params string[] words)
    {
        var result = await PbmAsync(node, ["fault", .. words]);
        Assert.True(result.ExitCode == 0, $"fault {string.Join(' ', words)}: {result}");
        return JsonDocument.Parse(result.Output).RootElement;
    }

    private Task<Script.Result> PbmAsync(string node, params string[] words) =>
        Script.RunAsync("scripts/pbm", Home.Folder, ["--json", $"{NodeSpec.Loopback}:{Home.Node(node).Spec.PbmPort}", .. words]);
}
