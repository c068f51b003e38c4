using System.Text.Json.Nodes;
using ActorDist.SystemTests.Doors;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>A cluster that a test loses and replaces, and a folder of backups that outlives it.</summary>
public abstract class RestoreTest : IAsyncDisposable
{
    protected const string AwaitRestore = "actordist.registers.await-restore=on";

    private readonly TemporaryDirectory _files = new();
    private RealCluster? _cluster;
    private KeyedDoor? _http;

    protected static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    protected RealCluster Cluster => _cluster!;

    private protected KeyedDoor Http => _http!;

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await LoseAsync();
        _files.Dispose();
    }

    protected string PathOf(string file) => _files[file];

    /// <summary>Destroys the current cluster, if any, and starts one on empty disks.</summary>
    protected async Task NewClusterAsync(int nodes, params string[] settings)
    {
        await LoseAsync();
        _cluster = new RealCluster(RealCluster.Of(nodes, Downing.OnCrash, settings));
        await (settings.Contains(AwaitRestore, StringComparer.Ordinal) ? Cluster.RestoreAsync(Cancellation) : Cluster.ResetAsync(Cancellation));
        _http = new KeyedDoor(Cluster.Nodes);
    }

    /// <summary>Runs a command on n1. The output ends with "(failed)" if it failed.</summary>
    protected async Task<string> PbmAsync(params string[] words)
    {
        using var pbm = await PbmSocket.ConnectAsync(Cluster.Nodes[0].Spec.PbmPort, Cancellation);
        return (await pbm.RunAsync(words, isStreaming: false, Cancellation)).Text;
    }

    protected async Task<string> BackupAsync(string command, string file, params string[] options)
    {
        var output = await PbmAsync(["backup", command, "-f", PathOf(file), .. options]);
        Assert.False(output.EndsWith("(failed)", StringComparison.Ordinal), output);
        return output;
    }

    protected async Task RefusedAsync(string reason, string file, params string[] options) => Assert.Matches(
        $@"(?s)Nothing was restored.*{reason}.*\(failed\)", await PbmAsync(["backup", "restore", "-f", PathOf(file), .. options]));

    /// <summary>Sends a request below /v1 that must succeed, and returns the body.</summary>
    protected async Task<string> DoneAsync(string method, string route, string? body = null, string? key = null)
    {
        var answer = await Http.SendAsync(method, $"v1/{route}", body, key);
        Assert.True(answer.Status < 300, $"{answer}");
        return answer.Body;
    }

    protected async Task<JsonNode> JsonAsync(string method, string route, string? body = null) => JsonNode.Parse(await DoneAsync(method, route, body))!;

    protected async Task<int> StatusAsync(string route) => (await Http.SendAsync("GET", $"v1/{route}")).Status;

    private async Task LoseAsync()
    {
        _http?.Dispose();
        if (_cluster is not null)
            await _cluster.DisposeAsync();
    }
}
