using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using ActorDist.Harness.Links;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Page;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Documents;

/// <summary>
/// Edits one document in two browser pages on two real nodes: concurrently, across a partition, and after one page's node has died.
/// </summary>
[FullTier]
public sealed class DocumentSpec() : ClusterTest(RealCluster.Of(3, Downing.OnCrash))
{
    private const string Kept = "() => document.getElementById('kept').dataset.state === 'kept'";
    private readonly HttpClient _http = new() { Timeout = RealCluster.Deadline };

    public override ValueTask DisposeAsync()
    {
        _http.Dispose();
        return base.DisposeAsync();
    }

    [Fact]
    public async Task Should_keep_what_two_users_type_concurrently_and_across_a_partition()
    {
        await using var browser = await Browser.StartAsync();
        var (one, other) = (await OpenAsync(browser, "n1", ColorScheme.Light), await OpenAsync(browser, "n2", ColorScheme.Dark));
        await Browser.ShowsAsync(one, "the other one is seen", "() => document.querySelector('#writers li[data-node=n2]')");
        await Browser.ShowsAsync(other, "the one is seen", "() => document.querySelector('#writers li[data-node=n1]')");

        await Task.WhenAll(WriteAsync(one, "apple banana cherry "), WriteAsync(other, "GRAPE LEMON MELON "));
        await SameAsync(one, other, "apple banana cherry ", "GRAPE LEMON MELON ");
        await Browser.ShowsAsync(one, "the other's cursor is seen where it is", $"() => Number(document.querySelector('#writers li[data-node=n2]').dataset.index) === {await CursorAsync(other)}");
        Assert.Empty(await Browser.AccessibilityFaultsAsync(one, Cancellation));
        Assert.Empty(await Browser.AccessibilityFaultsAsync(other, Cancellation));
        await Browser.PictureAsync(one, "document-light");
        await Browser.PictureAsync(other, "document-dark");

        await FaultAsync(HttpMethod.Post, """{"shape": "partition", "a": ["n1"], "b": ["n2", "n3"]}""");
        await WriteAsync(one, "date ");
        await WriteAsync(other, "PEACH ");
        await Browser.ShowsAsync(one, "the minority does not say saved", "() => document.getElementById('kept').dataset.state === 'local'");
        await Browser.ShowsAsync(other, "the other's words are kept", Kept);
        await Eventually.HoldsAsync(async () => await DroppedAsync("n1", "n2") > 0 && await DroppedAsync("n2", "n1") > 0, "something was dropped both ways");
        Assert.DoesNotContain("PEACH", await one.InputValueAsync("#text"), StringComparison.Ordinal);
        Assert.DoesNotContain("date", await other.InputValueAsync("#text"), StringComparison.Ordinal);

        await FaultAsync(HttpMethod.Delete, body: null);
        await SameAsync(one, other, "apple banana cherry date ", "GRAPE LEMON MELON PEACH ");
        await Eventually.HoldsAsync(
            async () => string.Equals(await TextAsync("n3", "local"), await one.InputValueAsync("#text"), StringComparison.Ordinal),
            "the third node has the same text");
        // A stale edit gets 409 and a minority 503, which the browser logs as errors.
        Assert.All(browser.Complaints, complaint => Assert.Matches("status of (409|503)", complaint));

        // Only n1 has these words when it dies.
        await FaultAsync(HttpMethod.Post, """{"shape": "partition", "a": ["n1"], "b": ["n2", "n3"]}""");
        await WriteAsync(one, "elder fig ");
        await Browser.ShowsAsync(one, "the words are stored on n1", "() => document.getElementById('kept').dataset.state === 'local'");
        await Home.Node("n1").KillAsync(Cancellation);
        await WriteAsync(one, "guava ");
        await Browser.ShowsAsync(one, "the page goes on with another node", "() => document.getElementById('connection').dataset.state === 'elsewhere'");
        await WriteAsync(other, "QUINCE");
        await WriteAsync(one, "hazel ");
        await SameAsync(one, other, "apple banana cherry date elder fig guava hazel ", "GRAPE LEMON MELON PEACH QUINCE");
        var text = await one.InputValueAsync("#text");
        Assert.Equal(text, await TextAsync("n3"));

        // Its own copy of those words must not appear a second time.
        foreach (var survivor in Home.Running)
            await new NodeSwitch(survivor).HealAsync(Cancellation);
        await new ClusterControl(Home).StartAsync("n1", new Progress<string>(), Cancellation);
        await Browser.ShowsAsync(one, "the page is back on n1", "() => document.getElementById('connection').dataset.state === 'here'");
        await SameAsync(one, other, text);
        Assert.Equal(text, await TextAsync("n1", "all"));
        Assert.All(browser.Complaints, complaint => Assert.Matches("net::ERR_|status of (409|503)", complaint));
    }

    [Fact]
    public async Task Should_keep_typing_and_undo_while_offline_and_through_a_restart()
    {
        await using var browser = await Browser.StartAsync();
        await using var second = await Browser.StartAsync();
        var one = await OpenAsync(browser, "n2", ColorScheme.Light, "bill");
        var other = await OpenAsync(second, "n3", ColorScheme.Light, "bill");
        await ReplaceAsync(other, "", "pay 100\nold line\nend");
        await BothShowAsync("pay 100\nold line\nend");

        await one.Context.SetOfflineAsync(offline: true);
        await ReplaceAsync(one, "pay", "<pay");
        await ReplaceAsync(one, "end", "end>");
        await ReplaceAsync(other, "100", "250");
        await ReplaceAsync(other, "old line\ne", "e");
        await Browser.ShowsAsync(one, "the outage", "() => document.getElementById('kept').textContent.startsWith('Not saved yet')");
        await one.Context.SetOfflineAsync(offline: false);
        await BothShowAsync("<pay 250\nend>");

        // Redo ends the undo step, however soon the next edit follows.
        await one.PressAsync("#text", "Control+z");
        await one.PressAsync("#text", "Control+y");
        await BothShowAsync("<pay 250\nend>");
        await TypeUnconfirmedAsync(one, "250", "250 old euros");
        await Browser.ShowsAsync(other, "the unconfirmed edit", "() => document.getElementById('text').value.includes('old euros')");
        await ReplaceAsync(other, "0 old", "0");
        await Home.Node("n2").KillAsync(Cancellation);
        await one.Context.SetOfflineAsync(offline: false);
        await ReplaceAsync(other, "pay", "send");
        await ReplaceAsync(other, ">", ">!");
        await Browser.ShowsAsync(one, "both edits", "() => document.getElementById('text').value === '<send 250 euros\\nend>!'");
        await Browser.PictureAsync(one, "document-elsewhere");
        await new ClusterControl(Home).StartAsync("n2", new Progress<string>(), Cancellation);
        // The return reopens the stream, which briefly changes the status that the steps below check.
        await Browser.ShowsAsync(one, "the page is back on n2", "() => document.getElementById('connection').dataset.state === 'here'");
        await BothShowAsync("<send 250 euros\nend>!");

        await one.PressAsync("#text", "Control+z");
        await BothShowAsync("<send 250\nend>!");
        await one.PressAsync("#text", "Control+Shift+Z");
        await BothShowAsync("<send 250 euros\nend>!");

        await ReplaceAsync(one, "euros", Convert.ToBase64String(RandomNumberGenerator.GetBytes(150_000)).Replace('+', ' '));
        await Browser.ShowsAsync(one, "the rejection", "() => document.getElementById('refused').textContent.includes('max-state')");
        Assert.Equal("Not saved.", await one.InnerTextAsync("#kept"));
        await Browser.PictureAsync(one, "document-rejected");
        await one.PressAsync("#text", "Control+z");
        await BothShowAsync("<send 250 euros\nend>!");

        // The node never gets this insertion before its restart, and a colleague makes the same one.
        await one.RouteAsync("**/edits*", route => route.AbortAsync());
        await one.RunAndWaitForRequestAsync(() => ReplaceAsync(one, "!", "!?"), "**/edits*");
        await Home.Node("n2").KillAsync(Cancellation);
        await one.UnrouteAsync("**/edits*");
        await ReplaceAsync(other, "!", "!?");
        await new ClusterControl(Home).StartAsync("n2", new Progress<string>(), Cancellation);
        await BothShowAsync("<send 250 euros\nend>!??");
        await ReplaceAsync(other, "send", "lend");
        await BothShowAsync("<lend 250 euros\nend>!??");
        Assert.All(browser.Complaints.Concat(second.Complaints), complaint => Assert.Matches("net::ERR_|status of", complaint));

        async Task BothShowAsync(string text)
        {
            await SameAsync(one, other, text);
            Assert.Equal(text, await one.InputValueAsync("#text"));
        }
    }

    /// <summary>The node applies the edit, but the page goes offline and receives neither the reply nor the event.</summary>
    private async Task TypeUnconfirmedAsync(IPage page, string old, string text)
    {
        await page.RouteAsync("**/edits*", route => route.AbortAsync());
        var edit = await page.RunAndWaitForRequestAsync(() => ReplaceAsync(page, old, text), "**/edits*");
        var session = edit.PostDataJSON()!.Value.GetProperty("session").GetString();
        await page.Context.SetOfflineAsync(offline: true);
        await Browser.ShowsAsync(page, "the outage", "() => document.getElementById('kept').textContent.startsWith('Not saved yet')");
        await page.UnrouteAsync("**/edits*");
        await using var stream = await _http.GetStreamAsync(new Uri(new Uri(edit.Url), $"changes?session={session}"), Cancellation);
        using var body = new StringContent(edit.PostData!, mediaType: new("application/json"));
        using var response = await _http.PostAsync(new Uri(edit.Url), body, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    private static async Task ReplaceAsync(IPage page, string old, string text)
    {
        await page.FocusAsync("#text");
        await page.Locator("#text").EvaluateAsync(
            "(area, old) => area.setSelectionRange(area.value.indexOf(old), area.value.indexOf(old) + old.length)", old);
        await page.Keyboard.InsertTextAsync(text);
    }

    private async Task<IPage> OpenAsync(Browser browser, string node, ColorScheme scheme, string name = "note")
    {
        var page = await browser.OpenAsync(new Uri(Home.Node(node).Spec.Http, $"document?name={name}"), scheme);
        await Browser.ShowsAsync(page, $"the document is open at {node}", Kept);
        return page;
    }

    private static Task WriteAsync(IPage page, string words) => page.Locator("#text").PressSequentiallyAsync(words);

    private static Task<int> CursorAsync(IPage page) => page.EvaluateAsync<int>("() => document.getElementById('text').selectionStart");

    private static async Task SameAsync(IPage one, IPage other, params string[] words)
    {
        var (first, second) = ("", "");
        await Eventually.HoldsAsync(
            async () =>
            {
                (first, second) = (await one.InputValueAsync("#text"), await other.InputValueAsync("#text"));
                return string.Equals(first, second, StringComparison.Ordinal) && words.All(word => first.Contains(word, StringComparison.Ordinal));
            },
            () => $"both show the same text with the words of both; they show '{first}' and '{second}'");
        await Browser.ShowsAsync(one, "all is kept", Kept);
        await Browser.ShowsAsync(other, "all is kept", Kept);
    }

    private async Task<string> TextAsync(string node, string level = "majority")
    {
        var route = new Uri(Home.Node(node).Spec.Http, $"v1/crdts/text/note?r={level}");
        return (await _http.GetFromJsonAsync<JsonElement>(route, Cancellation)).GetProperty("value").GetString()!;
    }

    private async Task FaultAsync(HttpMethod method, string? body)
    {
        using var request = new HttpRequestMessage(method, new Uri(Home.Node("n1").Spec.Http, "v1/faults"));
        if (body is not null)
            request.Content = new StringContent(body, mediaType: new("application/json"));
        using var response = await _http.SendAsync(request, Cancellation);
        response.EnsureSuccessStatusCode();
    }

    /// <summary>The number of frames to another node that the sender dropped.</summary>
    private async Task<long> DroppedAsync(string from, string to)
    {
        var status = await _http.GetFromJsonAsync<JsonElement>(new Uri(Home.Node("n1").Spec.Http, "v1/faults"), Cancellation);
        return status.GetProperty("nodes").EnumerateArray().Single(node => node.GetProperty("node").ValueEquals(from)).GetProperty("links").EnumerateArray()
            .Where(link => link.GetProperty("from").ValueEquals(from) && link.GetProperty("to").ValueEquals(to))
            .Sum(link => link.GetProperty("dropped").GetInt64());
    }
}
