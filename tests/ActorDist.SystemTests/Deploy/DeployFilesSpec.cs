using System.Text.Json;
using ActorDist.Harness.Clients;
using ActorDist.SystemTests.Machines;
using ActorDist.SystemTests.Page;
using Xunit;

namespace ActorDist.SystemTests.Deploy;

/// <summary>
/// Validates the container files with a linter and a schema. Checks the queries of the alerts and the dashboard against a running
/// node's metrics.
/// </summary>
[FullTier]
public sealed class DeployFilesSpec : IAsyncLifetime
{
    /// <summary>Labels that Prometheus adds, or that every histogram has.</summary>
    private static readonly string[] Usual = ["instance", "job", "le"];

    private static readonly string Folder = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../../tests/ActorDist.SystemTests/Deploy"));
    private readonly TemporaryDirectory _folder = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync()
    {
        Assert.SkipUnless(
            Directory.Exists(Path.Combine(Folder, "node_modules")), "What checks the files is missing. Run ./scripts/dev/install-test-tools.sh.");
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Container_files_pass_their_linter_and_schema() => Assert.Equal("", await CheckAsync("files"));

    [Fact]
    public async Task Alerts_and_dashboard_query_only_metrics_that_a_node_exports()
    {
        var metrics = await MetricsAsync();
        var queries = JsonSerializer.Deserialize<List<Query>>(await CheckAsync("queries"), JsonSerializerOptions.Web)!;
        Assert.InRange(queries.Count, 20, 200);
        var wrong = new List<string>();
        foreach (var query in queries)
        {
            wrong.AddRange(query.Error is { } error ? [$"{query.Source}: {error}"] : []);
            var known = query.Metrics.ToDictionary(metric => metric, metric => LabelsOf(metrics, metric.Name));
            wrong.AddRange(known.Where(metric => metric.Value is null).Select(metric => $"{query.Source}: there is no metric {metric.Key.Name}"));
            wrong.AddRange(known.Where(metric => metric.Value is not null)
                .SelectMany(metric => metric.Key.Labels.Except(Usual).Except(metric.Value!, StringComparer.Ordinal).Select(label => $"{query.Source}: {metric.Key.Name} has no label {label}")));
            wrong.AddRange(query.Labels.Except(Usual).Except(known.Values.SelectMany(labels => labels ?? []), StringComparer.Ordinal)
                .Select(label => $"{query.Source}: no metric of it has a label {label}"));
        }

        Assert.Empty(wrong);
    }

    /// <summary>The labels of a metric, or null if it does not exist. Prometheus generates "up" itself.</summary>
    private static HashSet<string>? LabelsOf(PrometheusText metrics, string name) => name is "up" ? []
        : metrics.Samples.Where(sample => string.Equals(sample.Name, name, StringComparison.Ordinal)).SelectMany(sample => sample.Labels.Keys).ToHashSet(StringComparer.Ordinal) is { Count: var count } labels
            && (count > 0 || metrics.Types.ContainsKey(name)) ? labels : null;

    /// <summary>The metrics of a node with certificates, after each of its stores has been used.</summary>
    private async Task<PrometheusText> MetricsAsync()
    {
        var made = await Script.RunAsync(Machine.Executable, _folder.Path, "init", "--node", "n1=127.0.0.1", "--folder", Path.Combine(_folder.Path, "made"));
        Assert.True(made.ExitCode == 0, made.ToString());
        string Setting(string name, string file) => $"actordist.tls.{name}=\"{Path.Combine(_folder.Path, "made", "n1", file)}\"";
        // Two nodes, because failure detector metrics need a peer.
        await using var cluster = new RealCluster(
            RealCluster.Of(2, Downing.Off, [Setting("certificate", "node.pem"), Setting("certificate-key", "node.key"), Setting("authority", "authority.pem")]));
        await cluster.ResetAsync(Cancel);
        // The lowest address leads, and only the leader counts the groups.
        using var node = new HttpClient { BaseAddress = cluster.Nodes.MinBy(each => each.Spec.Port)!.Spec.Http };
        node.DefaultRequestHeaders.Add(NodeHttp.KeyHeader, NodeHttp.NoKey);
        (HttpMethod Method, string Route, string Body)[] uses =
        [
            (HttpMethod.Put, "v1/registers/color", "green"),
            (HttpMethod.Put, "v1/quorum/carts/ada", "book"),
            (HttpMethod.Post, "v1/crdts/aw-set/tags", """{"act": "add", "element": "red"}"""),
            (HttpMethod.Post, "v1/recipes/counter/visits/add", """{"number": 1}"""),
            (HttpMethod.Put, "v1/requests/r-1", """{"groupId": "web", "change": 1}"""),
        ];
        foreach (var (method, route, body) in uses)
        {
            using var answer = await node.SendAsync(new HttpRequestMessage(method, route) { Content = new StringContent(body) }, Cancel);
            Assert.True(answer.IsSuccessStatusCode, $"{route}: {await answer.Content.ReadAsStringAsync(Cancel)}");
        }

        // Slow metrics are collected in the background, so they appear only from the second scrape on.
        PrometheusText? metrics = null;
        await Eventually.HoldsAsync(
            async () => (metrics = PrometheusText.Parse(await node.GetStringAsync("metrics", Cancel))).Types.ContainsKey("actordist_crdt_objects")
                && metrics.Types.ContainsKey("actordist_quorum_hints") && metrics.Types.ContainsKey("actordist_cluster_phi")
                && metrics.Types.ContainsKey("actordist_shards_hosted") && metrics.Types.ContainsKey("actordist_groups"));
        return metrics!;
    }

    private static async Task<string> CheckAsync(string what)
    {
        var result = await Script.RunAsync("/usr/bin/env", Folder, "node", Path.Combine(Folder, "check.mjs"), what);
        Assert.True(result.ExitCode == 0, result.ToString());
        return result.Output.Trim();
    }

    private sealed record Query(string Source, string? Error, IReadOnlyList<Metric> Metrics, IReadOnlyList<string> Labels);

    private sealed record Metric(string Name, IReadOnlyList<string> Labels);
}
