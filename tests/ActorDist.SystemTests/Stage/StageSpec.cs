using System.Net.Http.Json;
using ActorDist.Course.Tour;
using ActorDist.SystemTests.Page;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Stage;

/// <summary>demo.sh --stage in a real browser: every step of the tour, and the faults that a speaker injects.</summary>
[FullTier]
public sealed class StageSpec(RunningStage stage) : IClassFixture<RunningStage>
{
    /// <summary>The parts of a slide that are empty, outside the viewport or scrolled out of their box.</summary>
    private const string Misfits = """
        () => ['html', '#tour-claim', '#tour .picture', '.evidence', '.evidence figure', '.caption',
          '#tour .transport', '#tour-do', '#tour-verdict'].filter(selector => {
          const part = document.querySelector(selector), box = part?.getBoundingClientRect();
          return !part?.textContent || !box.height || box.top < 0 || box.left < 0 || box.bottom > innerHeight || box.right > innerWidth
            || part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1;
        })
        """;

    private const string CutLinks = ".edge[data-look=cut]";

    /// <summary>What must stay on screen: the fault, and the step's idea.</summary>
    private static readonly Dictionary<string, string[]> LastFrames = new(StringComparer.Ordinal)
    {
        ["remove-two"] =
            [".card[data-state=dead]", ".sequence:has-text('executes: 4'):has-text('already done: 4'):has-text('executes: 2')"],
        ["gossip"] = [".card:has-text('n3: Up'):has-text('converged')"],
        ["reorder"] = [".edge[data-look=healed]", ".card:has-text('X, then Y')", ".card:has-text('Y, then X')"],
        ["lww-loss"] = [".card:not([data-state=up]):has-text('stamped')", ".sequence:has-text('\"final\" at')"],
        ["serializable-read"] = [CutLinks, "figure:has-text('A serial order') li:nth-child(2):has-text('read')"],
        ["flp"] = [".sequence:has-text('reject 1')", ".bars:has-text('1000')"],
        ["quorum-write"] = [".edge[data-look=slow]", ".sequence:has-text('{n1:1}')"],
        ["consistency-map"] = [CutLinks, ".models a[href='#experiments/cap']"],
    };

    public static TheoryData<string> Steps => [.. TourStep.All.Select(step => step.Name)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_show_a_partition_and_a_kill_and_check_the_history()
    {
        var page = await stage.OpenAsync("cluster");
        await BreakAsync(page);
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, Cancellation));
        await Browser.ViewAsync(page, "experiments");
        await RunExperimentAsync(page, "free-play");
    }

    [Fact]
    public async Task Should_show_that_a_stale_fencing_token_is_rejected()
    {
        var page = await stage.OpenAsync("data/lock");
        await Browser.ShowsAsync(page, "the cluster is healthy", "() => document.getElementById('story').textContent.includes('3 of 3 replicas are available. Available')");
        await FenceAsync(page);
        await page.ClickAsync("#lesson-tabs :text-is('All keys')");
        await page.ClickAsync("#key-kinds :text-is('Locks')");
        await InspectAsync(page, "dashboard-demo.file", "holders");
    }

    [Theory]
    [MemberData(nameof(Steps))]
    public async Task Should_confirm_the_claim_of_a_tour_step_on_one_screen(string step)
    {
        var page = await StartAsync(step);
        await FinishAsync(page, step);
        foreach (var part in LastFrames.GetValueOrDefault(step, []))
            Assert.True(await page.Locator("#tour").Locator(part).CountAsync() > 0, $"The last frame lacks {part}");

        using var client = new HttpClient();
        Assert.Contains($"<title>{step}: held", await client.GetStringAsync(await ReportAsync(page), Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_hold_a_partition_for_the_speaker_and_replay_it_offline()
    {
        var page = await StartAsync("cap");
        Assert.Equal("Heal", await PromptAsync(page));
        await page.ReloadAsync();
        await page.ClickAsync(".card[data-node=n3]");
        await page.Locator(".card[data-node=n1][data-state=unreachable]").WaitForAsync();
        Assert.Equal(("Heal", 2), (await PromptAsync(page), await page.Locator(CutLinks).CountAsync()));
        await page.GetByText("Back to the evidence").ClickAsync();
        var result = await FinishAsync(page, "cap");
        foreach (var scheme in (ColorScheme[])[ColorScheme.Dark, ColorScheme.Light])
        {
            await page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = scheme });
            Assert.Empty(await Browser.AccessibilityFaultsAsync(page, Cancellation));
        }

        await page.Context.SetOfflineAsync(true);
        await page.GotoAsync($"{await stage.ExportAsync()}#tour/quorum-write");
        await page.Keyboard.PressAsync("PageDown");
        await page.GetByLabel("Jump to the end").ClickAsync();
        Assert.Equal(result, $"{await page.TextContentAsync("#tour-verdict")}Report");
        Assert.Empty(await page.EvaluateAsync<string[]>(Misfits));
        Assert.Equal(0, await page.Locator(CutLinks).CountAsync());

        await page.GetByText("Show the violation").ClickAsync();
        Assert.Contains("quorum-store violates", await page.TextContentAsync(".evidence"), StringComparison.Ordinal);
        await Browser.PictureAsync(page, "stage-cap-violation");
        Assert.Matches("read.* by a client of n", await page.TextContentAsync(".offenders"));
    }

    [Fact]
    public async Task Should_scrub_step_and_play_a_report_in_slow_motion()
    {
        var page = await StartAsync("cascade");
        await FinishAsync(page, "cascade");
        await page.Clock.InstallAsync();
        await page.GotoAsync($"{await ReportAsync(page)}");
        await Assertions.Expect(page.Locator(".evidence polyline").First).ToBeInViewportAsync();
        await Browser.PictureAsync(page, "report-cascade");
        await page.Clock.PauseAtAsync(DateTime.UtcNow.AddHours(1));

        await page.FillAsync(".scrubber input", "480");
        Assert.Equal(5, await page.Locator(".card[data-state=dead]").CountAsync());
        await page.FillAsync(".scrubber input", "0");
        Assert.Equal(0, await page.Locator(".card[data-state=dead]").CountAsync());
        await page.Keyboard.TypeAsync("...,");
        Assert.Equal(2, await TimeAsync());

        // The model plays four of its seconds per second, so a quarter speed is real time.
        await page.GetByLabel("Speed").SelectOptionAsync("0.25");
        await page.Keyboard.PressAsync("k");
        await page.Clock.RunForAsync(3000);
        await page.Keyboard.PressAsync("k");
        await page.Clock.RunForAsync(3000);
        Assert.InRange(await TimeAsync(), 4.5, 5.5);

        Task<double> TimeAsync() => page.EvaluateAsync<double>("() => Number(document.getElementById('player').dataset.time)");
    }

    [Fact]
    public async Task Should_remove_the_fault_of_a_stopped_step()
    {
        var page = await StartAsync("phi");
        Assert.Equal("Resume n3", await PromptAsync(page));
        await page.ClickAsync("#tour-stop");
        await page.Locator("#tour-verdict[data-verdict=unknown]").WaitForAsync();
        Assert.Equal("running", await page.EvaluateAsync<string>("async () => (await (await fetch('cluster/overview')).json()).processes.n3"));
    }

    [Fact]
    public async Task Should_run_an_experiment_on_its_own_cluster()
    {
        var page = await stage.OpenAsync("experiments");
        await RunExperimentAsync(page, "lww-loss");
    }

    [Fact]
    public async Task Should_send_a_traced_write_and_draw_it()
    {
        var page = await stage.OpenAsync("events");
        await page.FillAsync("#trace-command", "./scripts/pbm quorum put -k cart/drawn -v '<b>oat milk' --trace");
        await page.GetByText("Send and trace").ClickAsync();
        await page.Locator("#trace .sequence").WaitForAsync();
        await Browser.PictureAsync(page, "trace");
        Assert.Contains("store \"<b>oat milk\" {n1:1}", await page.TextContentAsync("#trace .sequence"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Should_draw_a_scaling_request_as_phases_and_expand_it()
    {
        var page = await stage.OpenAsync("events");
        await page.FillAsync("#trace-command", "autoscale submit -i drawn -g drawn/web -c 2");
        await page.GetByText("Send and trace").ClickAsync();
        Assert.Matches("route: .*claim: .*decide: group size 2.*record: ", await page.TextContentAsync("#trace > .sequence"));
        Assert.InRange((await page.Locator("#trace").BoundingBoxAsync())!.Height, 1, 500);
        await Browser.PictureAsync(page, "trace-phases");
        await page.ClickAsync("#trace summary");
        await page.Locator("#trace details .sequence").WaitForAsync();
    }

    [Theory]
    [InlineData("quorum", "drop.2 duplicate.1 deliver.1", "deliver.4")]
    [InlineData("consensus", "drop.2 deliver.1 deliver.3 deliver.4", "deliver.6")]
    public async Task Should_let_a_student_act_as_the_network_and_undo_a_move(string protocol, string moves, string last)
    {
        const string Done = "#playground .sequence:has-text('\"A\": done')";
        var page = await stage.OpenAsync($"playground/{protocol}");
        foreach (var move in moves.Split(' ').Append(last))
            await ClickAsync($"[data-move='{move}']");
        Assert.Equal(1, await page.Locator(Done).CountAsync());

        await ClickAsync("#moves li:last-child button");
        await ClickAsync("[data-move='crash.n1']");
        await ClickAsync($"[data-move='{last}']");
        await Browser.PictureAsync(page, $"playground-{protocol}");
        Assert.Equal((0, 2), (await page.Locator(Done).CountAsync(), await page.Locator(".replicas section:has-text('\"A\"')").CountAsync()));
        Assert.Empty(await Browser.AccessibilityFaultsAsync(page, Cancellation));

        async Task ClickAsync(string button)
        {
            await page.ClickAsync(button);
            await Browser.ShowsAsync(page, "the move is drawn", "() => location.hash === `#playground/${document.getElementById('playground').dataset.moves}`");
        }
    }

    [Fact]
    public async Task Should_name_a_conflict_and_keep_every_label_beside_the_arrows()
    {
        var page = await stage.OpenAsync("playground/quorum/write.n3,deliver.2,deliver.4,deliver.1,deliver.3");

        await page.Locator("#playground-summary:has-text('concurrent'):has-text('siblings')").WaitForAsync();
        Assert.True(await page.EvaluateAsync<bool>("""
            () => {
              const boxes = selector => [...document.querySelectorAll(`#playground .sequence ${selector}`)]
                .map(part => part.getBoundingClientRect());
              return Math.max(...boxes('.message path').map(box => box.right)) < Math.min(...boxes('text:has(title)').map(box => box.left));
            }
            """));
    }

    [Fact]
    public async Task Should_let_a_student_choose_quorums_that_miss_a_write()
    {
        var page = await stage.OpenAsync("playground/quorum");
        await page.SelectOptionAsync("#quorum-r", "1");
        await page.GetByText("r + w ≤ 3").WaitForAsync();
        await page.SelectOptionAsync("#quorum-w", "1");
        await page.Locator("#playground .sequence:has-text('\"A\": done')").WaitForAsync();
        await page.ClickAsync("[data-move='read.n3']");
        await page.Locator("#playground .sequence:has-text('read: nothing')").WaitForAsync();
        await Browser.PictureAsync(page, "playground-stale");
    }

    [Fact]
    public async Task Should_browse_registers_and_crdts()
    {
        var page = await stage.OpenAsync("data/keys");
        using var client = new HttpClient { BaseAddress = stage.Address };
        for (var i = 0; i <= 50; i++)
            (await client.PutAsync($"v1/registers/shelf%2F{i:00}", new StringContent($"<b>{i}</b>"), Cancellation)).EnsureSuccessStatusCode();
        (await client.PostAsJsonAsync("v1/crdts/aw-set/shelf", new { act = "add", element = "jam" }, Cancellation)).EnsureSuccessStatusCode();

        Assert.Equal("<b>7</b>", await client.GetStringAsync("stage/nodes/n2/http/v1/registers/shelf%2F07", Cancellation));
        await page.FillAsync("#register-name", "shelf");
        await page.Locator("#keys li:first-child:has-text('shelf/00')").WaitForAsync();
        await page.GetByText("Next page").ClickAsync();
        await InspectAsync(page, "shelf/50", "<b>50</b>");
        await page.ClickAsync("#key-kinds :text-is('CRDTs')");
        await page.ClickAsync("#keys button:text-is('shelf')");
        await page.Locator("#ring [data-node=n2] .holds:text-is('{jam}')").WaitForAsync();
    }

    private static async Task InspectAsync(IPage page, string key, string expected)
    {
        await page.ClickAsync($"#keys button:text-is('{key}')");
        await Browser.ShowsAsync(page, $"{key} is shown", $"() => document.getElementById('register').textContent.includes('{expected}')");
    }

    private async Task<Uri> ReportAsync(IPage page) => new(stage.Address, await page.GetAttributeAsync("#tour-verdict a", "href"));

    private async Task<IPage> StartAsync(string step)
    {
        var page = await stage.OpenAsync($"tour/{step}");
        await page.ClickAsync("#tour-do");
        return page;
    }

    /// <summary>Waits for the step's next button and returns its label, or null if the step has ended.</summary>
    private static async Task<string?> PromptAsync(IPage page)
    {
        await Browser.ShowsAsync(page, "the step waits or ends", "() => document.getElementById('tour-do').ariaDisabled === 'false'");
        await page.GetByLabel("Jump to the end").ClickAsync();
        return await page.GetAttributeAsync("#tour-do", "data-prompt");
    }

    private static async Task<string> FinishAsync(IPage page, string step)
    {
        while (await PromptAsync(page) is not null)
        {
            Assert.Empty(await page.EvaluateAsync<string[]>(Misfits));
            await page.ClickAsync("#tour-do");
        }

        await Browser.PictureAsync(page, $"stage-{step}");
        var result = await page.TextContentAsync("#tour-verdict") ?? "";
        Assert.True(result.StartsWith("Confirmed.", StringComparison.Ordinal) && result.Any(char.IsDigit), result);
        Assert.Empty(await page.EvaluateAsync<string[]>(Misfits));
        return result;
    }

    /// <summary>Partitions a node from the dashboard, and checks the diagram, its explanation and both stores.</summary>
    private static async Task BreakAsync(IPage page)
    {
        await Browser.ShowsAsync(page, "three nodes are up in the picture", "() => document.querySelectorAll('#ring .card[data-state=up]').length === 3");
        await Browser.ShowsAsync(page, "all is said to be well", "() => document.getElementById('story').textContent.includes('3 of 3 replicas are available. Available')");
        await page.Locator("#ring .card[data-node=n3]").ClickAsync();
        Assert.Equal("n3", await page.Locator("#fault-node").InputValueAsync());
        await page.ClickAsync("#fault-partition");
        await Browser.ShowsAsync(page, "n3 is said to refuse", "() => document.getElementById('story').textContent.includes('Seen from n3: 1 of 3 replicas are available. Unavailable: registers')");
        Assert.Equal(2, await page.Locator("#ring .edge[data-look=cut]").CountAsync());
        await Browser.ViewAsync(page, "data");
        await Browser.ShowsAsync(page, "both stores answer", "() => ['registers', 'quorum'].every(store => document.getElementById(`count-${store}`).textContent.includes('answered'))");
        await page.ClickAsync("#stores-write-far");
        await page.Locator("#answer-register:is([data-look=bad], [data-look=warn])").WaitForAsync();
        await page.Locator("#answer-quorum[data-look=good]").WaitForAsync();
        await Browser.PictureAsync(page, "stage-isolated");
        await Browser.ViewAsync(page, "cluster");
        await page.ClickAsync("#fault-heal");
        await page.ClickAsync("#fault-kill");
        await Browser.ShowsAsync(page, "n3 is dead in the picture", "() => document.querySelector('#ring .card[data-node=n3]').dataset.state === 'dead'");
        await page.ClickAsync("#fault-start");
        await Browser.ShowsAsync(page, "all is well again", "() => document.getElementById('story').textContent.includes('3 of 3 replicas are available. Available')");
    }

    /// <summary>A lock holder that was paused writes with its stale fencing token, and is rejected.</summary>
    private static async Task FenceAsync(IPage page)
    {
        foreach (var button in (string[])["ada-locks", "stall", "bob-locks", "bob-writes", "ada-writes"])
            await page.ClickAsync($"#lock-{button}");
        await page.Locator("#lesson-steps :text('rejects Ada’s write with token 1')").WaitForAsync();
        await page.Locator("#lock-file:has-text('written by Bob')").WaitForAsync();
    }

    private static async Task RunExperimentAsync(IPage page, string name)
    {
        var row = $"#experiments tr[data-experiment={name}]";
        await page.ClickAsync($"{row} button");
        await Browser.ShowsAsync(page, $"{name} has a verdict", $"() => document.querySelector('{row} a')");
        Assert.True(await page.TextContentAsync($"{row} a") is "held", await page.TextContentAsync("#experiment-status"));
    }
}
