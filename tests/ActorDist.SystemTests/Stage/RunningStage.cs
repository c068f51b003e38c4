using ActorDist.SystemTests.Page;
using ActorDist.Testbed.Processes;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Stage;

/// <summary>One <c>demo.sh --stage</c> and one browser, started by the first test that opens a page.</summary>
public sealed class RunningStage : IAsyncDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("actordist-stage-spec-").FullName;
    private Browser? _browser;
    private Script? _script;
    private IPage? _page;

    public Uri Address { get; } = new($"http://localhost:{FreePorts.Next()}/");

    /// <summary>Opens a view. The tab of the previous test is reused if it still shows the tour, as in a talk.</summary>
    public async Task<IPage> OpenAsync(string view)
    {
        _browser ??= await Browser.StartAsync();
        _script ??= Script.Start("scripts/demo.sh", _home, "--stage", "--nodes", "3", "--free-ports", "--port", $"{Address.Port}");
        if (_page?.Url.StartsWith($"{Address}#tour", StringComparison.Ordinal) is true)
        {
            await _page.EvaluateAsync("view => { location.hash = view; dispatchEvent(new Event('hashchange')); }", view);
            return _page;
        }

        if (_page is not null)
            await _page.CloseAsync();

        using var client = new HttpClient { BaseAddress = Address };
        await Eventually.HoldsAsync(
            async () => (await client.GetStringAsync("stage/tour", TestContext.Current.CancellationToken)).Length > 0,
            "the stage answers",
            TimeSpan.FromSeconds(90));
        _page = await _browser.OpenAsync(new Uri("about:blank"));
        // Animation without a graphics card takes CPU time from the nodes.
        await _page.EmulateMediaAsync(new PageEmulateMediaOptions { ReducedMotion = ReducedMotion.Reduce });
        await _page.GotoAsync($"{Address}#{view}");
        return _page;
    }

    /// <summary>Saves the tour as a file and returns its address.</summary>
    public async Task<Uri> ExportAsync()
    {
        using var client = new HttpClient { BaseAddress = Address };
        var (file, cancellation) = (Path.Combine(_home, "tour.html"), TestContext.Current.CancellationToken);
        await File.WriteAllTextAsync(file, await client.GetStringAsync("stage/export", cancellation), cancellation);
        return new Uri(file);
    }

    public async ValueTask DisposeAsync()
    {
        if (_browser is not null)
            await _browser.DisposeAsync();
        using var script = _script;
        if (script is not null)
        {
            script.Identity.Send(Signal.Terminate);
            var ended = await script.EndAsync();
            Assert.True(ended.ExitCode is 0 or 130, ended.ToString());
            Assert.Empty(Directory.EnumerateFileSystemEntries(_home, "actordist-stage-*"));
        }

        Directory.Delete(_home, recursive: true);
    }
}
