using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Launcher;
using ActorDist.SystemTests.Launcher;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

public sealed partial class OffScriptSpec
{
    private const int ApplicationFaults = 5;

    /// <summary>With passive connections, a race in Akka.Remote can keep a restarted node from ever joining.</summary>
    private const string ApplicationSettings =
        "--set akka.cluster.failure-detector.acceptable-heartbeat-pause=6s --set akka.cluster.split-brain-resolver.stable-after=7s "
        + "--set akka.remote.use-passive-connections=off";

    /// <summary><c>appwalk.test.mjs</c> tries many more sequences on a model of the cluster.</summary>
    [Fact]
    public async Task After_random_faults_an_applications_page_agrees_with_its_nodes_and_its_advice_brings_them_back()
    {
        using var app = SampleApplication.PlainAkka();
        await using var browser = await Browser.StartAsync();
        await _user.TypeAsync($"cluster.sh up 3 --free-ports {ApplicationSettings} --app", app.Folder);
        var page = await OpenAsync(browser);
        var other = await OpenAsync(browser);

        // The example may repeat a write after a fault. A check would find that, and the page would then suggest no kill.
        Assert.True(await _user.PressAsync($"traffic?rate=5&route={Uri.EscapeDataString("PUT /requests/{id}?servers=1")}"));
        var random = new Random(WalkSeed);
        Assert.Equal("Kill", await AgreedAdviceAsync(page, other));
        for (var fault = 0; fault < ApplicationFaults; fault++)
        {
            await BreakAsync(page, random);
            await other.ReloadAsync();
            var advice = await AgreedAdviceAsync(page, other);
            Assert.NotEqual("Kill", advice, StringComparer.Ordinal);

            // A heal may come too late to prevent the downing, and a resumed node may learn of its downing after the repair.
            for (var presses = 0; advice is not "Kill"; presses++)
            {
                Assert.InRange(presses, 0, 3);
                await _user.PressAsync(advice.ToLowerInvariant());
                advice = await AgreedAdviceAsync(page, other);
            }
        }
    }

    /// <summary>Returns when the page shows the fault, or sometimes only when Akka has downed the node.</summary>
    private async Task BreakAsync(IPage page, Random random)
    {
        var node = $"n{random.Next(1, 4)}";
        string[] faults = [$"nodes/{node}/kill", $"nodes/{node}/pause", $"partition?nodes={node}"];
        var fault = faults[random.Next(faults.Length)];
        Assert.True(await _user.PressAsync(fault));
        await ShowsAsync(page, $"#caption:has-text('{node} is ')");
        if (fault.StartsWith("partition", StringComparison.Ordinal) && random.Next(2) == 0)
            await ShowsAsync(page, $"#caption:has-text('{node} is dead')");
    }

    /// <summary>Waits until both tabs give the same advice, with a caption and a drawing that are true.</summary>
    private async Task<string> AgreedAdviceAsync(IPage page, IPage other)
    {
        var caption = "";
        var advice = "";
        await Eventually.HoldsAsync(
            async () =>
            {
                caption = await page.InnerTextAsync("#caption");
                advice = caption.Split("; now press ") is [_, var button] ? button.TrimEnd('.') : "";
                var isSame = (await other.InnerTextAsync("#caption")).EndsWith($"press {advice}.", StringComparison.Ordinal);
                return isSame && NamesEveryMissingNode(caption) && await FitsAsync(advice, page);
            },
            () => $"both tabs give true advice, not '{caption}'",
            TimeSpan.FromMinutes(3));
        Presenter.Log(caption);
        return advice;
    }

    private bool NamesEveryMissingNode(string caption)
    {
        var sentences = caption.Split('.', ';');
        return _user.Home.Nodes.All(node =>
            Says(node, "dead") == (node.State == NodeState.Ended) && Says(node, "paused") == (node.State == NodeState.Paused));

        bool Says(NodeProcess node, string state) => Array.Exists(sentences, sentence =>
            sentence.Contains(node.Name, StringComparison.Ordinal) && sentence.EndsWith($" {state}", StringComparison.Ordinal));
    }

    private async Task<bool> FitsAsync(string advice, IPage page)
    {
        var home = _user.Home;
        var areAllRunning = home.Running.Count == home.Nodes.Count;
        if (advice is "Repair")
            return !areAllRunning;
        if (advice is "Heal")
            return areAllRunning && (await ClusterHealth.ReadAsync(home, Cancellation)).HasCutLinks;
        if (advice is not "Kill" || !areAllRunning)
            return false;

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        foreach (var node in home.Nodes)
        {
            var at = new Uri(node.Spec.AppHttp!, $"requests/{Guid.NewGuid():N}?servers=1");
            using var reply = await http.PutAsync(at, content: null, Cancellation);
            var report = await AppReport.ReadAsync(node.Spec.Http, Cancellation);
            var drawn = await page.Locator($"#ring .shard[data-owner={node.Name}]").CountAsync();
            if (!reply.IsSuccessStatusCode || drawn != report?.Shards.Count)
                return false;
        }

        return true;
    }
}
