using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>Presses the dashboard's writing buttons carelessly, on a new node that has no cloud.</summary>
internal static class DemonstrationChecks
{
    private const string Prefix = "dashboard-demo.";

    public static async Task RunAsync(IPage page)
    {
        await Browser.ViewAsync(page, "data");
        await SendAsync(page, "PUT", "registers/savings", "7");
        await CheckBothStoresAsync(page);
        await CheckAccountsAsync(page);
        await CheckTracesAsync(page);
        await CheckSiblingsAsync(page);

        Assert.Equal("7", await SendAsync(page, "GET", "registers/savings"));
        Assert.DoesNotMatch($"\"key\":\"(?!{Prefix}|savings\")", await SendAsync(page, "GET", "registers"));
        Assert.DoesNotMatch($"\"name\":\"(?!{Prefix})", await SendAsync(page, "GET", "crdts"));
    }

    private static async Task CheckBothStoresAsync(IPage page)
    {
        await page.ClickAsync("#stores-read");
        await page.Locator("#lesson-caption:has-text('both stores found no value')").WaitForAsync();
        await page.DblClickAsync("#stores-write", new() { Delay = 200 });
        await page.Locator("#lesson-caption:has-text('both stores accepted'):has-text('needs a partition')").WaitForAsync();
        await page.Locator("#lesson-buttons:not(:has([aria-busy]))").WaitForAsync();
        Assert.Equal("red", await SendAsync(page, "GET", $"registers/{Prefix}color"));
    }

    private static async Task CheckAccountsAsync(IPage page)
    {
        await page.ClickAsync("#lesson-tabs :text-is('A transfer')");
        await page.Locator("#balance-savings:has-text('not open')").WaitForAsync();
        await Assertions.Expect(page.Locator("#transfer-move")).ToBeDisabledAsync();
        await page.ClickAsync("#transfer-open");
        await page.DblClickAsync("#transfer-move", new() { Delay = 200 });
        await page.Locator("#lesson-caption:has-text('press Retry')").WaitForAsync();
        Assert.Equal("110", await SendAsync(page, "GET", $"registers/{Prefix}savings"));
        await Browser.PictureAsync(page, "demonstrations");
    }

    /// <summary>One example creates a group, which the doctor reports because there is no cloud.</summary>
    private static async Task CheckTracesAsync(IPage page)
    {
        await Browser.ViewAsync(page, "events");
        foreach (var example in await page.Locator("#trace-examples button").AllAsync())
        {
            await example.ClickAsync();
            Assert.Contains(Prefix, await page.InputValueAsync("#trace-command"), StringComparison.Ordinal);
            await page.ClickAsync("#trace-submit");
            await page.Locator("#trace-submit:not([aria-disabled])").WaitForAsync();
            Assert.True(await page.Locator("#trace > .violated").CountAsync() == 0, await page.InnerTextAsync("#trace"));
        }

        await Browser.ViewAsync(page, "autoscaling");
        await page.Locator("#groups-health :text('No cloud is configured')").WaitForAsync();
        await Browser.PictureAsync(page, "no-cloud-groups");
        await Browser.ViewAsync(page, "cluster");
        await page.Locator("#story summary.state-warn").WaitForAsync();
        await Browser.PictureAsync(page, "no-cloud");
    }

    private static async Task CheckSiblingsAsync(IPage page)
    {
        const string Key = "quorum/cart/careless";
        await SendAsync(page, "PUT", Key, "milk");
        await SendAsync(page, "PUT", Key, "bread");
        await page.EvaluateAsync("() => { location.hash = '#key/quorum/cart%2Fcareless'; }");
        await page.ClickAsync("#key-resolve");
        Assert.Equal(0, await page.Locator("#key-results [data-outcome]").CountAsync());

        await page.FillAsync("#key-value", "both");
        await page.PressAsync("#key-value", "Enter");
        await page.Locator("#key-results [data-outcome=done]:has-text('milk'):has-text('bread')").WaitForAsync();
        await page.Locator("#key-resolve").WaitForAsync(new() { State = WaitForSelectorState.Detached });
        await page.FillAsync("#key-value", "eggs");
        await page.DblClickAsync("#key-write");
        await page.Locator("#key-results [data-outcome=done]:has-text('eggs')").WaitForAsync();
        await page.Locator("#steps [data-kind=write][data-result=done]:has-text('eggs')").First.WaitForAsync();
        Assert.Equal(2, await page.Locator("#steps [data-kind=write]").CountAsync());
        Assert.Equal("eggs", await SendAsync(page, "GET", Key));
    }

    /// <summary>Sends a request with the page's token.</summary>
    private static Task<string> SendAsync(IPage page, string method, string route, string? body = null) => page.EvaluateAsync<string>(
        "async ([method, route, body]) => (await (await import('/access.js')).request(`/v1/${route}`, { method, body })).text()",
        new[] { method, route, body });
}
