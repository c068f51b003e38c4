using System.Net;
using System.Net.Sockets;
using ActorDist.Node.Configuration;
using ActorDist.Node.Tests.Commands;
using ActorDist.Pbm.CommandLine;
using ActorDist.Pbm.Protocol;
using Xunit;

namespace ActorDist.Pbm.Tests;

/// <summary>Which node pbm uses if no address is given.</summary>
[Slow]
public sealed class LocalClusterSpec : IClassFixture<AgainstANode.Host>, IDisposable
{
    private readonly TemporaryDirectory _home = new();
    private readonly StringWriter _output = new() { NewLine = "\n" };
    private readonly StringWriter _errors = new() { NewLine = "\n" };

    /// <summary>Bound but not listening, so connections to it are refused.</summary>
    private readonly Socket _first = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly PbmHost _survivor;

    public LocalClusterSpec(AgainstANode.Host host)
    {
        _survivor = host.Door;
        _first.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        File.WriteAllText(
            _home["cluster.json"], $$"""{"nodes": [{"pbmPort": {{FirstPort}}}, {"name": "n1", "host": "127.0.0.1", "pbmPort": {{_survivor.Port}}}]}""");
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private int FirstPort => ((IPEndPoint)_first.LocalEndPoint!).Port;

    public void Dispose()
    {
        _first.Dispose();
        _home.Dispose();
    }

    [Fact]
    public async Task Only_a_line_without_an_address_goes_to_another_node()
    {
        await using var session = Open(FirstPort);
        Assert.Equal(0, await session.RunAsync(Invocation.ParseLine("cluster show"), Cancel));
        Assert.EndsWith("Count: 1 nodes\n", _output.ToString(), StringComparison.Ordinal);
        Assert.Contains($"using n1 at {_survivor.Address}", _errors.ToString(), StringComparison.Ordinal);

        await Assert.ThrowsAsync<CannotConnectException>(
            () => session.RunAsync(Invocation.ParseLine($"127.0.0.1:{FirstPort} cluster show"), Cancel));
    }

    [Fact]
    public async Task The_next_node_is_greeted_while_a_silent_one_is_still_awaited()
    {
        _first.Listen();
        var connecting = new FirstConnection((address, stop) => PbmConnection.OpenAsync(address, token: null, TimeSpan.FromHours(1), stop));
        NodeAddress[] nodes = [new("127.0.0.1", FirstPort), new("127.0.0.1", _survivor.Port)];

        await using var connection = await connecting.OpenAsync(nodes, Cancel).WaitAsync(Eventually.Patience, Cancel);

        Assert.Equal(nodes[1], connection?.Address);
    }

    [Theory]
    [InlineData("cluster leave")]
    [InlineData("cluster down --force")]
    [InlineData("log level -l error")]
    public async Task A_command_for_this_node_does_not_fall_back(string line)
    {
        await using var session = Open(FirstPort);

        var error = await Assert.ThrowsAsync<CannotConnectException>(() => session.RunAsync(Invocation.ParseLine(line), Cancel));

        Assert.Contains($"pbm NAME {line}", error.Message, StringComparison.Ordinal);
        Assert.Equal(Akka.Cluster.MemberStatus.Up, Akka.Cluster.Cluster.Get(_survivor.System).SelfMember.Status);
    }

    [Fact]
    public async Task A_runbook_for_Petabridge_Cmd_works_on_a_named_node()
    {
        await using var session = Open(FirstPort);
        foreach (var line in (string[])["n1 cluster-sharding regions", $"n1 actor alive > '{_home["a b"]}'", $"n1 cluster show >> '{_home["a b"]}' "])
            Assert.Equal(0, await session.RunAsync(Invocation.ParseLine(line), Cancel));
        Assert.Empty(_errors.ToString());
        var written = await File.ReadAllLinesAsync(_home["a b"], Cancel);
        Assert.Contains("CommandHost | ActorDist.Management.Commands.CommandHost | 1", written, StringComparer.Ordinal);
        Assert.Equal("Count: 1 nodes", written[^1]);
        Assert.Null(Invocation.ParseLine("register put -k a -v '>' b").Redirect);

        Assert.Equal(1, await session.RunAsync(Invocation.ParseLine("n1 cluster leave n9"), Cancel));
        Assert.Contains("no member has the address 'n9'", _errors.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_command_is_not_resent_if_its_node_dies_before_answering()
    {
        _first.Listen();
        var failure = FailureAsync(FirstPort);
        await using (var stream = new NetworkStream(await _first.AcceptAsync(Cancel), ownsSocket: true))
        {
            using var reader = new StreamReader(stream);
            await reader.ReadLineAsync(Cancel);
            await stream.WriteAsync("{\"type\":\"hello\"}\n"u8.ToArray(), Cancel);
            Assert.Contains("show", await reader.ReadLineAsync(Cancel), StringComparison.Ordinal);
        }

        await failure;
        Assert.Empty(_output.ToString());
    }

    [Fact]
    public async Task A_rejected_token_is_not_tried_on_another_node()
    {
        await using var guarded = await PbmHost.StartAsync(new PbmListenerOptions { Token = "secret" });
        Record(guarded.Port, _survivor.Port);
        Assert.True((await FailureAsync(guarded.Port)).IsRefusal);
    }

    [Fact]
    public async Task The_default_address_is_used_only_if_no_cluster_is_recorded()
    {
        Record(FirstPort);
        Assert.Contains(_home["cluster.json"], (await FailureAsync(_survivor.Port)).Message, StringComparison.Ordinal);

        File.Delete(_home["cluster.json"]);
        await using var session = Open(_survivor.Port);
        Assert.Equal(0, await session.RunAsync(Invocation.ParseLine("cluster show"), Cancel));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task If_no_node_answers_the_error_says_how_to_start_a_cluster(bool isRecorded)
    {
        if (isRecorded)
            Record(FirstPort);
        else
            File.Delete(_home["cluster.json"]);

        var error = await FailureAsync(FirstPort);

        Assert.Contains("./scripts/cluster.sh up", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cluster show")]
    [InlineData("n1 cluster show")]
    public async Task A_cluster_in_another_folder_is_named_and_must_be_the_only_one(string line)
    {
        Assert.Equal(0, await RunAsync(_home.Path));
        Assert.Contains($"using the cluster in {_home.Path}", _errors.ToString(), StringComparison.Ordinal);

        var error = await Assert.ThrowsAsync<CannotConnectException>(() => RunAsync(_home.Path, _home["other"]));
        Assert.Contains($"{_home.Path}, {_home["other"]}", error.Message, StringComparison.Ordinal);

        async Task<int> RunAsync(params string[] started)
        {
            var local = new LocalCluster(new NodeAddress("127.0.0.1", _survivor.Port), _home["empty"]) { Elsewhere = started };
            await using var session = new Session(new Invocation(), _output, _errors) { Local = local };
            return await session.RunAsync(Invocation.ParseLine(line), Cancel);
        }
    }

    [Fact]
    public async Task Only_loopback_addresses_are_taken_from_the_file()
    {
        await File.WriteAllTextAsync(_home["cluster.json"], $$"""{"nodes": [{"host": "localhost", "pbmPort": {{_survivor.Port}}}]}""", Cancel);
        Assert.DoesNotContain("also tried", (await FailureAsync(FirstPort)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("""{"nodes": 1}""")]
    [InlineData("""{"nodes": [{"pbmPort": 70000}]}""")]
    public async Task A_damaged_file_is_named(string content)
    {
        await File.WriteAllTextAsync(_home["cluster.json"], content, Cancel);
        Assert.Contains(_home["cluster.json"], (await FailureAsync(FirstPort)).Message, StringComparison.Ordinal);
    }

    private async Task<CannotConnectException> FailureAsync(int defaultPort)
    {
        await using var session = Open(defaultPort);
        return await Assert.ThrowsAsync<CannotConnectException>(() => session.RunAsync(Invocation.ParseLine("cluster show"), Cancel));
    }

    private void Record(params int[] ports) =>
        File.WriteAllText(_home["cluster.json"], $"{{\"nodes\": [{string.Join(',', ports.Select(port => $"{{\"pbmPort\": {port}}}"))}]}}");

    private Session Open(int defaultPort) =>
        new(new Invocation(), _output, _errors) { Local = new LocalCluster(new NodeAddress("127.0.0.1", defaultPort), _home.Path) };
}
