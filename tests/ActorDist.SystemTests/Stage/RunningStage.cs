using System.Net;
using System.Net.Sockets;
using ActorDist.Harness.Processes;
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
    private Uri? _address;

    public Uri Address => _address ?? throw new InvalidOperationException("The tour has not started. Open a view first.");

    /// <summary>Opens a view. The tab of the previous test is reused if it still shows the tour, as in a talk.</summary>
    public async Task<IPage> OpenAsync(string view)
    {
        _browser ??= await Browser.StartAsync();
        _address ??= await StartOnTakenPortsAsync();
        if (_page?.Url.StartsWith($"{Address}#tour", StringComparison.Ordinal) is true)
        {
            await _page.EvaluateAsync("view => { location.hash = view; dispatchEvent(new Event('hashchange')); }", view);
            return _page;
        }

        if (_page is not null)
            await _page.CloseAsync();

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

    /// <summary>Returns null if another process has taken the port, which has the same effect on the tour.</summary>
    private static TcpListener? Occupy(int port)
    {
        if (!FreePorts.IsFree(port))
            return null;
        var listener = new TcpListener(IPAddress.Loopback, port);
        listener.Start();
        return listener;
    }

    /// <summary>Occupies the default ports, as a running local cluster would, so that the tour must find others.</summary>
    private async Task<Uri> StartOnTakenPortsAsync()
    {
        using var balancer = Occupy(RealServerSpec.DefaultBalancerPort);
        using var cloud = Occupy(CloudSpec.DefaultPort);
        var script = _script ??= Script.Start("scripts/demo.sh", _home, "--stage", "--nodes", "3");
        await Eventually.HoldsAsync(
            () => script.HasEnded || script.OutputSoFar.Contains("Ctrl+C", StringComparison.Ordinal),
            "the tour prints its address",
            TimeSpan.FromSeconds(90));
        if (script.HasEnded)
            Assert.Fail($"The tour did not start while its default ports were taken: {await script.EndAsync()}");

        var printed = new Uri(script.OutputSoFar.Split(' ').Last(word => word.StartsWith("http://", StringComparison.Ordinal)));
        Assert.NotEqual(RealServerSpec.DefaultBalancerPort, printed.Port);
        return new Uri($"http://localhost:{printed.Port}/");
    }
}
