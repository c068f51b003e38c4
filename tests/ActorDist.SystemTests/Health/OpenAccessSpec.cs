using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Health;

[FullTier]
public sealed class OpenAccessSpec() : ClusterTest(RealCluster.Of(1, Downing.Off, PublicUrl))
{
    private const string PublicUrl = "actordist.http.public-url=\"https://scaling.example\"";
    private const string Warning = "anyone who reaches that URL can change the cluster";

    [Fact]
    public async Task Should_warn_about_a_public_URL_without_a_token()
    {
        var node = Home.Nodes[0];
        Assert.Contains(Warning, (await Script.RunAsync("scripts/pbm", Home.Folder, "n1", "cluster", "doctor")).Output);
        await node.StopAsync(ClusterControl.LeaveTimeout, Cancellation);
        Assert.Contains(Warning, await File.ReadAllTextAsync(node.ConsoleLog, Cancellation));
        Assert.Contains(Warning, await CheckAsync(token: null));
        Assert.DoesNotContain(Warning, await CheckAsync("0123456789abcdef0123456789abcdef"));

        async Task<string> CheckAsync(string? token) => (await Script.RunAsync(
            Installation.Current.Find("ActorDist.Node", "actordist"),
            Home.Folder,
            new Dictionary<string, string?> { ["ACTORDIST_TOKEN"] = token },
            "check", "--name", "n1", "--data", node.DataFolder, "--port", $"{node.Spec.Port}", "--seed", node.Spec.Address,
            "--http", $"{node.Spec.HttpPort}", "--http2", $"{node.Spec.Http2Port}", "--pbm", $"{node.Spec.PbmPort}", "--set", PublicUrl)).Output;
    }
}
