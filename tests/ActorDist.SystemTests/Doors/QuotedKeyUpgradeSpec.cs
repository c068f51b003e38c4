using ActorDist.Harness.Processes;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.SystemTests.Doors;

/// <summary>The last release stores a key with its quotes. A retry applies once, whichever release gets each attempt.</summary>
[FullTier]
public sealed class QuotedKeyUpgradeSpec() : ClusterTest(RealCluster.Of(3))
{
    private const string NewGroup = """
        {"groupConfiguration":{"name":"web","cooldown":0,"minEntities":0},
         "launchConfiguration":{"type":"launch_server","args":{"server":{"flavorRef":"1"}}}}
        """;

    /// <summary>One write for each way to store a key.</summary>
    private static readonly (string Route, string Body)[] Writes =
    [
        ("v1/registers/sold/increment", "{}"),
        ("v1/transactions", """{"success":[{"increment":"paid"}]}"""),
        ("v1/crdts/pncounter/views?w=all", """{"act":"inc"}"""),
        ("v1.0/acme/groups/web/scale", """{"change":1}"""),
    ];

    // The nodes start only after their programs are chosen.
    public override ValueTask InitializeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_retry_in_quotes_applies_once_during_and_after_the_upgrade()
    {
        var build = await Script.RunAsync("scripts/build-version.sh", Home.Folder, [LastRelease.ToUpgradeFrom()]);
        Assert.True(build.ExitCode == 0, build.ToString());
        SetProgramOfN3(build.Output.Trim());
        await Cluster.ResetAsync(Cancellation);
        using var today = new KeyedDoor([Cluster.Node("n1")]);
        using var upgraded = new KeyedDoor([Cluster.Node("n3")]);
        await today.OnceAsync("POST", "v1.0/acme/groups", NewGroup);

        await SendAsync("\"a\"", upgraded, today);
        await SendAsync("\"b\"", today, upgraded);
        await AssertAppliedAsync(today, times: 2);

        await Cluster.Node("n3").StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        SetProgramOfN3(null);
        await Cluster.ResetAsync(Cancellation);
        await SendAsync("\"a\"", today, upgraded);
        await SendAsync("\"b\"", today, upgraded);
        await SendAsync("\"c\"", today);
        await SendAsync("c", upgraded);
        await AssertAppliedAsync(today, times: 3);
    }

    private static async Task SendAsync(string key, params KeyedDoor[] nodes)
    {
        foreach (var node in nodes)
        {
            foreach (var (route, body) in Writes)
            {
                var answer = await node.SendAsync("POST", route, body, key);
                Assert.True(answer.Status < 300, answer.ToString());
            }
        }
    }

    private static async Task AssertAppliedAsync(KeyedDoor node, int times)
    {
        Assert.Equal($"{times}", (await node.SendAsync("GET", "v1/registers/sold")).Body);
        Assert.Equal($"{times}", (await node.SendAsync("GET", "v1/registers/paid")).Body);
        Assert.Equal(times, (int?)(await node.SendAsync("GET", "v1/crdts/pncounter/views?r=all")).Json()["value"]);
        Assert.Equal(times, (int?)(await node.SendAsync("GET", "v1.0/acme/groups/web/state")).Json()["group"]?["desiredCapacity"]);
    }

    private void SetProgramOfN3(string? program) => Home.Save(Home.Spec with
    {
        Nodes = [.. Home.Spec.Nodes.Select(node => node.Name is "n3" ? node with { Program = program } : node)],
    });
}
