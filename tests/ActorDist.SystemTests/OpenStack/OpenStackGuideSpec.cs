using ActorDist.SystemTests.Documentation;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.OpenStack;

/// <summary>Runs the guide's files, commands and table of states against real Keystone and Nova.</summary>
[FullTier]
public sealed class OpenStackGuideSpec : IAsyncDisposable
{
    internal const string Guide = "docs/use/openstack.md";
    private const string Group = "v1.0/acme/groups/web";

    private static readonly TimeSpan Deadline = TimeSpan.FromMinutes(3);
    private static readonly string Text = File.ReadAllText(Path.Combine(Script.Root, Guide));

    /// <summary>A server action, the status that it leads to, and the text that identifies its row in the guide.</summary>
    private static readonly (string Action, string Status, string Row)[] States =
    [
        ("""{"os-stop":null}""", "SHUTOFF", "protected SHUTOFF"),
        ("""{"os-stop":null}""", "SHUTOFF", "other SHUTOFF"),
        ("""{"os-resetState":{"state":"error"}}""", "ERROR", "ERROR"),
        ("""{"pause":null}""", "PAUSED", "PAUSED"),
        ("""{"suspend":null}""", "SUSPENDED", "SUSPENDED"),
        ("""{"shelve":null}""", "SHELVED_OFFLOADED", "SHELVED_OFFLOADED"),
        ("""{"rescue":{}}""", "RESCUE", "RESCUE"),
        ("""{"resize":{"flavorRef":"2"}}""", "VERIFY_RESIZE", "VERIFY_RESIZE"),
    ];

    private readonly RealOpenStack _cloud = new();
    private readonly ReaderShell _shell = new();

    public async ValueTask DisposeAsync()
    {
        using (_cloud)
            await _shell.DisposeAsync();
    }

    [Fact]
    public async Task The_guide_leads_to_running_servers()
    {
        Assert.SkipUnless(
            Environment.GetEnvironmentVariable("ACTORDIST_TEST_OPENSTACK") is "1",
            "Run ./scripts/dev/install-test-tools.sh --openstack, and set ACTORDIST_TEST_OPENSTACK=1.");
        await _cloud.StartAsync();
        var credential = await _cloud.CreateCredentialAsync();
        _shell.Variables["OS_CLIENT_CONFIG_FILE"] = Write("clouds.yaml", Block("yaml")
            .Replace("https://keystone.shop.example:5000", _cloud.Keystone.GetLeftPart(UriPartial.Authority), StringComparison.Ordinal)
            .Replace("cacert:", "# cacert:", StringComparison.Ordinal)
            .Replace("...", $"{credential["secret"]}", StringComparison.Ordinal)
            .Replace("423f19a4", $"{credential["id"]}", StringComparison.Ordinal));
        _shell.Variables["OS_CLIENT_SECURE_FILE"] = Write("secure.yaml", "clouds: {}");
        Example[] examples = [.. Example.Parse(Text.Replace("launch.json", Write("launch.json", Block("json")), StringComparison.Ordinal))];

        foreach (var example in examples[..^1])
            await _shell.CheckAsync(example);
        Assert.Equal(["ACTIVE", "ACTIVE"], (await _cloud.ServersAsync()).Values);

        using var http = new KeyedDoor(_shell.Home.Nodes);
        await RejectsBadLaunchesAsync(http);
        await FollowsTheTableOfStatesAsync(http);
        await _shell.CheckAsync(examples[^1]);
        await NovaShowsAsync(servers => servers.Count == 0);

        await _cloud.RevokeAsync(credential);
        await _shell.CheckAsync(new("./scripts/pbm autoscale create -t acme -n bare --min 1", "", ["...", "...set-launch...", "..."]));
        await SaysAsync(http, "v1/health", "calls fail: Cannot list the project's servers: Keystone refused");
    }

    private static string Block(string language) => Text.Split($"```{language}\n")[1].Split("```")[0];

    private static Task SaysAsync(KeyedDoor http, string route, string text)
    {
        var body = "";
        return PollAsync(
            async () => (body = (await http.SendAsync("GET", route)).Body.Replace("\\u0027", "'", StringComparison.Ordinal))
                .Contains(text, StringComparison.Ordinal),
            () => $"{text} in {body}");
    }

    /// <summary>Nova has one thread, so frequent polls would starve its builds.</summary>
    private static async Task PollAsync(Func<Task<bool>> condition, Func<string> what)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(2));
        await Eventually.HoldsAsync(
            async () => await pace.WaitForNextTickAsync(TestContext.Current.CancellationToken) && await condition(), what, Deadline);
    }

    private async Task RejectsBadLaunchesAsync(KeyedDoor http)
    {
        (string Old, string New, string Error)[] mistakes =
        [
            ("\"1\"", "\"m1.tiny\"", "Nova has no flavor"),
            ("155d900f", "00000000", "Nova has no image"),
            ("\"flavorRef", "\"key_name\":\"lost\",\"flavorRef", "Nova has no keypair"),
            ("\"server\"", "\"loadBalancers\":[{\"loadBalancerId\":1,\"port\":80}],\"server\"", "no load balancers"),
        ];
        var saved = await http.SendAsync("GET", $"{Group}/launch");
        foreach (var (old, wrong, error) in mistakes)
        {
            var launch = Block("json").Replace(old, wrong, StringComparison.Ordinal);
            var group = $$"""{"groupConfiguration":{"name":"bad","cooldown":0,"minEntities":1},"launchConfiguration":{{launch}} }""";
            Assert.Contains(error, (await http.SendAsync("POST", "v1.0/acme/groups", group)).Body, StringComparison.Ordinal);
            Assert.Equal(400, (await http.SendAsync("PUT", $"{Group}/launch", launch)).Status);
            await _shell.CheckAsync(
                new($"./scripts/pbm autoscale set-launch -g web --launch '{launch}'", "exit code 1", [$"...{error}..."]));
        }

        Assert.Equal(saved, await http.SendAsync("GET", $"{Group}/launch"));

        // A retry gets its first answer, although the flavor has been deleted since.
        await http.OnceAsync("PUT", $"{Group}/launch", Block("json").Replace("\"1\"", "\"3\"", StringComparison.Ordinal));
        await _cloud.NovaAsync("DELETE", "flavors/3");
        await http.AllAreAnsweredTheSameAsync();
        await http.OnceAsync("PUT", $"{Group}/launch", Block("json"));
    }

    private async Task FollowsTheTableOfStatesAsync(KeyedDoor http)
    {
        await http.OnceAsync("POST", $"{Group}/scale", $"{{\"change\":{States.Length - 2}}}");
        await SaysAsync(http, $"{Group}/state", $"\"activeCapacity\":{States.Length}");
        string[] ids = [.. (await _cloud.ServersAsync()).Keys];
        Assert.Equal(States.Length, ids.Length);

        await _cloud.NovaAsync("POST", "/cell/down");
        await http.OnceAsync("POST", $"{Group}/converge");
        await SaysAsync(http, "v1/doctor", "cell is down");
        await _cloud.NovaAsync("POST", "/cell/up");
        Assert.Equal(ids, (await _cloud.ServersAsync()).Keys);

        await http.OnceAsync("PUT", $"{Group}/servers/{ids[0]}/protection");
        await http.OnceAsync("POST", $"{Group}/pause");
        var cases = ids.Zip(States, (id, state) => (Id: id, state.Action, state.Status, Cells: Text.Split('\n')
            .First(line => line.StartsWith('|') && line.Contains(state.Row, StringComparison.Ordinal))
            .Split('|', StringSplitOptions.TrimEntries))).ToArray();
        foreach (var each in cases)
            await _cloud.NovaAsync("POST", $"servers/{each.Id}/action", each.Action);
        await NovaShowsAsync(servers => cases.All(each => each.Status.Equals(servers[each.Id], StringComparison.Ordinal)));
        await http.OnceAsync("POST", $"{Group}/resume");

        await NovaShowsAsync(servers =>
            servers.Count == ids.Length && cases.All(each => servers.ContainsKey(each.Id) == (each.Cells[3] is "No")));
        var active = cases.Count(each => each.Cells[2] is "Yes" || each.Cells[3] is "Yes");
        await SaysAsync(http, "v1/doctor", $"acme/web: only {active} of {ids.Length} servers run");
    }

    private Task NovaShowsAsync(Func<Dictionary<string, string>, bool> condition)
    {
        Dictionary<string, string> servers = [];
        return PollAsync(async () => condition(servers = await _cloud.ServersAsync()), () => $"Nova has {string.Join(' ', servers)}");
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_cloud.Folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
