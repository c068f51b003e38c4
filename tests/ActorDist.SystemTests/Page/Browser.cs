using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Headless Chromium. It collects the errors that its pages log.</summary>
internal sealed class Browser : IAsyncDisposable
{
    private const string Chromium = "/usr/bin/chromium";
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(90);
    private static readonly string Root = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../.."));
    private static readonly string Axe = Path.Combine(Root, "tests/ActorDist.SystemTests/Page/node_modules/axe-core/axe.min.js");

    private readonly IPlaywright _playwright;
    private readonly IBrowser _browser;
    private readonly List<string> _complaints = [];

    private Browser(IPlaywright playwright, IBrowser browser) => (_playwright, _browser) = (playwright, browser);

    /// <summary>Errors of scripts and of the console so far.</summary>
    public IReadOnlyList<string> Complaints
    {
        get
        {
            lock (_complaints)
            {
                return [.. _complaints];
            }
        }
    }

    /// <summary>Starts the browser, or skips the test if a required tool is missing.</summary>
    public static async Task<Browser> StartAsync()
    {
        Assert.SkipUnless(File.Exists(Chromium), $"{Chromium} is missing. Run ./scripts/dev/install-test-tools.sh.");
        Assert.SkipUnless(File.Exists(Axe), "axe-core is missing. Run ./scripts/dev/install-test-tools.sh.");
        var playwright = await Playwright.CreateAsync();
        var browser = await playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
        {
            ExecutablePath = Chromium,
            // The sandbox does not work as root. The browser opens only our own pages.
            Args = ["--no-sandbox", "--disable-gpu", "--disable-quic", "--enable-precise-memory-info"],
        });
        return new Browser(playwright, browser);
    }

    /// <summary>Opens a page.</summary>
    public async Task<IPage> OpenAsync(Uri address, ColorScheme scheme = ColorScheme.Light)
    {
        var page = await _browser.NewPageAsync(new BrowserNewPageOptions
        {
            ColorScheme = scheme,
            ViewportSize = new ViewportSize { Width = 1366, Height = 768 },
        });
        page.SetDefaultTimeout((float)Patience.TotalMilliseconds);
        page.PageError += (_, error) => Complain(error);
        page.Console += (_, message) =>
        {
            // The page falls back to another transport if a WebSocket fails, but the browser still logs an error.
            if (message.Type is "error" or "warning" && !message.Text.StartsWith("WebSocket connection to", StringComparison.Ordinal))
            {
                Complain(message.Text);
            }
        };
        await page.GotoAsync(address.ToString());
        return page;
    }

    /// <summary>Opens tabs of one window, which share the browser's connections.</summary>
    public async Task<IReadOnlyList<IPage>> OpenTabsAsync(params IReadOnlyList<Uri> addresses)
    {
        var window = await _browser.NewContextAsync();
        var tabs = new List<IPage>();
        foreach (var address in addresses)
        {
            tabs.Add(await window.NewPageAsync());
            await tabs[^1].GotoAsync($"{address}", new PageGotoOptions { WaitUntil = WaitUntilState.DOMContentLoaded });
        }

        return tabs;
    }

    /// <summary>Waits until a condition holds on a page. A failure includes a screenshot and the page's text.</summary>
    /// <param name="page">The page.</param>
    /// <param name="what">Describes the condition.</param>
    /// <param name="condition">A JavaScript function. A missing element counts as "not yet".</param>
    public static async Task ShowsAsync(IPage page, string what, string condition)
    {
        try
        {
            await page.WaitForFunctionAsync(
                $"() => {{ try {{ return ({condition})(); }} catch (error) {{ if (error instanceof TypeError) return false; throw error; }} }}",
                arg: null,
                new PageWaitForFunctionOptions { Timeout = (float)Patience.TotalMilliseconds, PollingInterval = 100 });
        }
        catch (TimeoutException)
        {
            await PictureAsync(page, "failed");
            Assert.Fail($"Not within {Patience.TotalSeconds:0} s: {what}. The page shows: {await page.InnerTextAsync("body")}");
        }
    }

    /// <summary>Opens a view of the dashboard through its link.</summary>
    public static async Task ViewAsync(IPage page, string view)
    {
        await page.ClickAsync($"nav a[href='#{view}']");
        await page.Locator($"[data-view={view}]").WaitForAsync();
    }

    /// <summary>The serious and critical accessibility violations that axe-core finds.</summary>
    public static async Task<IReadOnlyList<string>> AccessibilityFaultsAsync(IPage page, CancellationToken cancellation)
    {
        // Evaluate the script directly, because the page's content security policy blocks an added script element.
        await page.EvaluateAsync(await File.ReadAllTextAsync(Axe, cancellation));
        return await page.EvaluateAsync<string[]>(
            """
            async () => (await axe.run()).violations
              .filter(found => found.impact === 'serious' || found.impact === 'critical')
              .map(found => `${found.id}: ${found.help}: ${found.nodes.map(node => node.html).slice(0, 3).join(' ; ')}`)
            """);
    }

    /// <summary>Saves a full-page screenshot as a test artifact.</summary>
    public static async Task PictureAsync(IPage page, string name)
    {
        var path = Path.Combine(Root, "artifacts/page", $"{name}.png");
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        var bytes = await page.ScreenshotAsync(new PageScreenshotOptions { FullPage = true, Path = path });
        TestContext.Current.AddAttachment($"{name}.png", bytes, "image/png");
    }

    public async ValueTask DisposeAsync()
    {
        await _browser.DisposeAsync();
        _playwright.Dispose();
    }

    private void Complain(string text)
    {
        lock (_complaints)
        {
            _complaints.Add(text);
        }
    }
}
