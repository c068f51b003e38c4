using System.Net;
using System.Text.Json.Nodes;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Documentation;
using Xunit;

namespace ActorDist.SystemTests.Tooling;

[FullTier]
public sealed class DevContainerSpec
{
    [Fact]
    public async Task The_dashboard_answers_through_the_forwarded_port()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var container = await File.ReadAllTextAsync(Path.Combine(Script.Root, ".devcontainer/devcontainer.json"), cancellation);
        Assert.Contains(DashboardProcess.DefaultPort, JsonNode.Parse(container)!["forwardPorts"]!.AsArray().GetValues<int>());

        await using var shell = new ReaderShell();
        var up = await Script.RunAsync("scripts/cluster.sh", shell.Home.Folder, "up", "1", "--free-ports");
        Assert.True(up.ExitCode == 0, $"{up}");

        // An editor's tunnel connects from loopback. The browser names the tunnel's own port, which may differ from the dashboard's.
        using var browser = new HttpClient { BaseAddress = shell.Home.Dashboard!.Http };
        browser.DefaultRequestHeaders.Host = "localhost:18080";
        browser.DefaultRequestHeaders.Add("Origin", "http://localhost:18080");
        using var value = new StringContent("green");
        using var page = await browser.GetAsync("/", cancellation);
        using var write = await browser.PutAsync("/v1/registers/color", value, cancellation);

        Assert.Equal(HttpStatusCode.OK, page.StatusCode);
        Assert.True(write.IsSuccessStatusCode, $"{write}");

        browser.DefaultRequestHeaders.Host = "public.example";
        using var foreign = await browser.GetAsync("/", cancellation);
        Assert.Equal(HttpStatusCode.Forbidden, foreign.StatusCode);
    }
}
