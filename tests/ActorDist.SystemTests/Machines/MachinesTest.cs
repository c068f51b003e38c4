using System.Text.Json;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>
/// The base of tests on several machines: their network, the folder that <c>actordist init</c> fills, and helpers for requests.
/// </summary>
public abstract class MachinesTest : IAsyncLifetime
{
    /// <summary>The timeout for anything that the machines do by themselves.</summary>
    protected static readonly TimeSpan Patience = TimeSpan.FromSeconds(40);

    private readonly string _home = Directory.CreateTempSubdirectory("actordist-machines-").FullName;
    private readonly List<Machine> _machines = [];
    private MachineNetwork? _network;

    /// <summary>The test's cancellation token.</summary>
    protected static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private protected MachineNetwork Network => _network!;

    private protected IReadOnlyList<Machine> Machines => _machines;

    private protected string Authority => Path.Combine(_home, "actordist-cluster", "authority");

    private protected string Token => File.ReadLines(Path.Combine(Authority, "tokens")).First();

    /// <summary>The working directory of the client machine.</summary>
    private protected string Home => _home;

    /// <inheritdoc/>
    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "network namespaces take root");
        foreach (var tool in (string[])["/usr/sbin/ip", "/usr/sbin/iptables", "/usr/bin/curl"])
            Assert.SkipUnless(File.Exists(tool), $"{tool} is missing. Run ./scripts/dev/install-test-tools.sh.");
        try
        {
            _network = await MachineNetwork.CreateAsync(Cancel);
        }
        catch (ClusterException e)
        {
            // Even root may lack the privileges in a container.
            Assert.Skip(e.Message);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        foreach (var machine in _machines)
        {
            if (TestContext.Current.TestState?.Result == TestResult.Failed)
                TestContext.Current.AddAttachment($"{machine.Name}.log", string.Join('\n', machine.LogTail(300)));
            await machine.EndAsync(TimeSpan.FromSeconds(5), CancellationToken.None);
        }

        if (_network is not null)
            await _network.DisposeAsync();
        NodeLogs.KeepAndDelete(_home);
    }

    /// <summary>Creates the named machines from their current folders, without starting them.</summary>
    private protected IReadOnlyList<Machine> Prepare(params IEnumerable<string> names)
    {
        Machine[] made = [.. names.Select(name => new Machine(Path.Combine(_home, "actordist-cluster", name), name, Network))];
        _machines.AddRange(made);
        return made;
    }

    /// <summary>Waits until machines say that they are ready.</summary>
    private protected async Task ReadyAsync(IEnumerable<Machine> machines)
    {
        foreach (var machine in machines)
        {
            var last = "";
            await Eventually.HoldsAsync(
                async () => (last = await TryCurlAsync(machine.Name, "/ready")).Contains("\"ready\":true", StringComparison.Ordinal),
                () => $"{machine.Name} is ready: {last}");
        }
    }

    /// <summary>Waits until a machine sees this many members.</summary>
    protected async Task MembersAsync(string name, int count)
    {
        var last = "";
        await Eventually.HoldsAsync(
            async () => (last = await TryCurlAsync(name, "/cluster/members")) is ['{', ..]
                && JsonElement.Parse(last).GetProperty("members").GetArrayLength() == count,
            () => $"{name} sees {count} members: {last}");
    }

    /// <summary>The lines of each code block under a heading of docs/operate/deploy.md, without comments.</summary>
    protected static IReadOnlyList<string[]> Manual(string heading, string language = "sh")
    {
        var text = File.ReadAllText(Path.Combine(Script.Root, "docs/operate/deploy.md")).Split($"\n## {heading}\n")[1].Split("\n## ")[0];
        var blocks = text.Split($"```{language}\n").Skip(1).Select(block => block.Split("```")[0]);
        return [.. blocks.Select(block => block.Split('\n').Where(line => line is [not '#', ..]).ToArray())];
    }

    /// <summary>Waits until a machine has logged a text.</summary>
    private protected static Task LoggedAsync(Machine machine, string text) => Eventually.HoldsAsync(
        () => machine.LogTail(10_000).Any(line => line.Contains(text, StringComparison.Ordinal)), $"{machine.Name} logs '{text}'");

    /// <summary>Runs commands from the manual on a machine, with the test's folder in place of the one in /etc.</summary>
    protected Task<string> DoAsync(string name, string[] commands) => Network.RunAsync(name, Cancel, "/bin/bash", "-ec", $$"""
        cd '{{_home}}'
        actordist() { '{{Machine.Executable}}' "$@"; }
        pbm() { '{{Machine.Pbm}}' "$@"; }
        {{string.Join('\n', commands).Replace("/etc/actordist", Path.Combine(_home, "actordist-cluster", name), StringComparison.Ordinal)}}
        """);

    /// <summary>Sends an HTTP request to a machine from the client machine.</summary>
    protected Task<string> CurlAsync(string name, string path, params string[] options) => Network.RunAsync(
        MachineNetwork.Desk,
        Cancel,
        [
            "curl", "-sS", "--fail-with-body", "--max-time", "3", "--cacert", Path.Combine(Authority, "authority.pem"),
            .. options.Any(option => option.StartsWith("Authorization:", StringComparison.Ordinal)) ? (string[])[] : ["-H", $"Authorization: Bearer {Token}"], .. options, $"https://{MachineNetwork.HostOf(name)}:8081{path}",
        ]);

    /// <summary>Sends an HTTP request, and returns the error message if it fails.</summary>
    protected async Task<string> TryCurlAsync(string name, string path, params string[] options)
    {
        try
        {
            return await CurlAsync(name, path, options);
        }
        catch (ClusterException e)
        {
            return e.Message;
        }
    }
}
