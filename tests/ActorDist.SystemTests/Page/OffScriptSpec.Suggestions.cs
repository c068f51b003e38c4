using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ActorDist.Harness.Clients;
using Microsoft.Playwright;
using Xunit;

namespace ActorDist.SystemTests.Page;

/// <summary>What a curious user has tried before the story: the examples of the help texts and of the other views.</summary>
public sealed partial class OffScriptSpec
{
    /// <summary>An example follows a description's colon, or starts a line of the overview.</summary>
    [GeneratedRegex(
        @"(?:: |^  )(?<command>(?:autoscale|cloud|crdt|names|quorum|register|txn) [a-z]+ -.*?)(?:, or .*|  .*)?$",
        RegexOptions.Multiline,
        matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Example();

    [GeneratedRegex("\"(?<word>[^\"]*)\"|(?<word>\\S+)", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Word();

    /// <summary>The examples of <c>fault</c> are left out, because the walk injects its own.</summary>
    private async Task FollowSuggestionsAsync(IPage page)
    {
        // The reference is generated from the help text of every command.
        var help = await File.ReadAllTextAsync(Path.Combine(Script.Root, "docs/reference/pbm.md"), Cancellation);
        help += await _user.TypeAsync("pbm help");
        var commands = Example().Matches(help.ReplaceLineEndings("\n")).Select(match => match.Groups["command"].Value)
            .Distinct(StringComparer.Ordinal).ToList();
        Assert.Contains(commands, command => command.StartsWith("autoscale create", StringComparison.Ordinal));
        Assert.Contains(commands, command => command.StartsWith("autoscale submit", StringComparison.Ordinal));

        // An example may need a key that does not exist here, so it may be rejected.
        foreach (var command in commands.OrderBy(each => each.StartsWith("autoscale submit", StringComparison.Ordinal)))
            await _user.TryAsync("pbm", [.. Word().Matches(command).Select(match => match.Groups["word"].Value)]);

        await Browser.ViewAsync(page, "events");
        foreach (var example in await page.Locator("#trace-examples button").AllAsync())
        {
            await example.ClickAsync();
            await page.ClickAsync("#trace-submit");
            await ShowsAsync(page, "#trace-submit:not([aria-disabled])");
        }

        await Browser.ViewAsync(page, "autoscaling");
        await page.FillAsync("#group-name", "web");
        await page.ClickAsync("#group-create");
        await ShowsAsync(page, "#groups [aria-current]:has-text('dashboard-demo'):has-text('web')");
        await Browser.ViewAsync(page, "cluster");
    }

    private async Task<IReadOnlyList<string>> DesiredSizesAsync()
    {
        var address = new Uri(_user.Home.Running[0].Spec.Http, "cluster/groups");
        var listed = await NodeHttp.GetAsync<JsonObject>(address, RealCluster.Deadline, Cancellation);
        return [.. listed["groups"]!.AsArray().Select(group => $"{group!["group"]} {group["name"]}: {group["desired"]}")];
    }
}
