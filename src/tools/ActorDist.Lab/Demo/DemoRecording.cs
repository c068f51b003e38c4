using System.Text.Json.Nodes;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Lab.LocalDashboard;
using ActorDist.Lab.Timelines;
using ActorDist.Management.Timelines;

namespace ActorDist.Lab.Demo;

/// <summary>Records the demo as the dashboard would, and saves it as one HTML file. It has no say in the verdict.</summary>
internal sealed class DemoRecording : IAsyncDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private readonly TimelineWatch _watch;
    private readonly ClusterRecorder _recorder;
    private readonly BackgroundLoop _loop;
    private readonly List<JsonNode> _gossip = [];

    private DemoRecording(TimelineWatch watch, ClusterRecorder recorder)
    {
        _watch = watch;
        _recorder = recorder;
        _loop = new BackgroundLoop(recorder.RunAsync);
    }

    /// <summary>Begins to record a running cluster and the servers of one group.</summary>
    public static async Task<DemoRecording> StartAsync(ClusterHome home, string group, CancellationToken cancellation)
    {
        var watch = await TimelineWatch.StartAsync(home, ClusterRecorder.PollInterval, cancellation);
        var recorder = new ClusterRecorder(home.Folder, watch) { FirstGroup = group };
        await recorder.PollAsync(cancellation);
        recorder.Record();
        return new DemoRecording(watch, recorder);
    }

    /// <summary>Keeps a node's views of the membership, which are lost when its process ends.</summary>
    public async Task KeepViewsAsync(NodeProcess node, CancellationToken cancellation)
    {
        // The layer shows a node that did not answer as having no report.
        var reply = await NodeHttp.SendAsync(HttpMethod.Get, new Uri(node.Spec.Http, "cluster/gossip"), body: null, Timeout, cancellation);
        if (reply.IsDone && reply.Json["report"] is { } report)
            _gossip.Add(report);
    }

    /// <summary>Returns the path of the file, or null after a warning if it could not be written.</summary>
    /// <param name="verdict">The timeline's last line.</param>
    /// <param name="summary">Its text, which must not contain local paths.</param>
    /// <param name="cancellation">Ends the reads.</param>
    public async Task<string?> SaveAsync(Verdict verdict, string summary, CancellationToken cancellation)
    {
        _watch.Add(new TimelineStep(DateTimeOffset.UtcNow, verdict.ToString().ToLowerInvariant(), "", By: "", summary, []));
        await _watch.CatchUpAsync(cancellation);
        foreach (var node in _recorder.Scene.Running)
            await KeepViewsAsync(node, cancellation);

        var run = new { History = _recorder.After(0, 0, 0), _recorder.ShardCount, GossipReports = _gossip };
        var page = PlayerPage.SavedRun(run);
        try
        {
            var path = Path.Combine(Directory.CreateTempSubdirectory("actordist-run-").FullName, "demo.html");
            await File.WriteAllTextAsync(path, page, cancellation);
            return path;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync($"Warning: the recording could not be saved. {e.Message}");
            return null;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _loop.DisposeAsync();
        await _watch.DisposeAsync();
        _recorder.Dispose();
    }
}
