using System.Text.Json;
using Xunit;

namespace ActorDist.SystemTests.Deploy;

/// <summary>Evaluates the supplied alerts with promtool. Each case spoils one series of a healthy cluster.</summary>
[FullTier]
public sealed class AlertsSpec
{
    private static readonly string Rules = Path.Combine(Script.Root, "deploy/prometheus/alerts.yaml");

    /// <summary>The values are in promtool's notation: a start, and an optional increase per minute.</summary>
    private static readonly (string Metric, string Labels, string Healthy, string? Spoiled, string? Alert)[] Series =
    [
        ("up", "instance='n1'", "1", null, null),
        ("up", "instance='n2'", "1", "0", "NodeDown"),
        ("actordist_cluster_unreachable", "", "0", "1", "MemberUnreachable"),
        ("actordist_shards_unallocated", "", "0", "16", "ShardsStalled"),
        ("actordist_shards_coordinator", "", "1", "0", "ShardsStalled"),
        ("dotnet_process_cpu_time_seconds_total", "cpu_mode='user'", "9 9 1+1", "9 9 1 9 1 9 1+1", "NodeRestarts"),
        ("actordist_node_returns_total", "", "0 0 1+0", "0+1", "NodeReturns"),
        ("actordist_servers_desired", "instance='n1'", "4", null, null),
        ("actordist_cloud_configured", "instance='n2'", "1", "0", "CloudMissing"),
        ("actordist_cloud_calls_total", "actordist_operation='list',actordist_outcome='done'", "0+1000", null, null),
        ("actordist_cloud_calls_total", "actordist_operation='create',actordist_outcome='done'", "0+5", null, null),
        ("actordist_cloud_calls_total", "actordist_operation='create',actordist_outcome='failed'", "0+1", "0+10", "CloudCallsFail"),
        ("actordist_groups_failing", "", "0", "1", "GroupsFail"),
        ("actordist_admission_rejected_total", "", "0+1", "0+600", "Overloaded"),
        ("actordist_replicas_expected", "", "3", null, null),
        ("actordist_replicas_answering", "", "3", "2", "ReplicaMissing"),
        ("actordist_register_repair_lag_seconds", "", "60", "700", "ReplicaBehind"),
        ("actordist_register_operation_duration_seconds_count", "actordist_register_outcome='done'", "0+1000", null, null),
        ("actordist_register_operation_duration_seconds_count", "actordist_register_outcome='unknown'", "0+1", "0+20", "RegistersFail"),
        ("actordist_register_operation_duration_seconds_bucket", "le='0.5'", "0+999", "0+900", "RegistersSlow"),
        ("actordist_register_operation_duration_seconds_bucket", "le='1'", "0+1000", null, null),
        ("actordist_register_operation_duration_seconds_bucket", "le='+Inf'", "0+1000", null, null),
        ("actordist_quorum_hints", "", "100", "20000", "HintsPileUp"),
        ("actordist_disk_size_bytes", "", "100", null, null),
        ("actordist_disk_free_bytes", "", "50", "5", "DiskFull"),
        ("actordist_disk_free_bytes", "instance='n2'", "900x1470 500+0", "900-2", "DiskFillsUp"),
        ("actordist_idempotency_max_keys", "", "100", null, null),
        ("actordist_idempotency_keys", "", "70", "90", "KeysRunOut"),
        ("actordist_certificate_remaining_seconds", "", "9000000", "86400", "CertificateExpires"),
        ("actordist_build_info", "actordist_version='1'", "1", null, null),
        ("actordist_build_info", "actordist_version='2'", "_", "1", "VersionsDiffer"),
    ];

    [Fact]
    public async Task Each_alert_fires_for_its_own_cause_only()
    {
        var promtool = $"{Environment.GetEnvironmentVariable("PATH")}".Split(Path.PathSeparator).Append($"{Script.Root}/artifacts/tools")
            .Select(path => Path.Combine(path, "promtool")).FirstOrDefault(File.Exists);
        Assert.SkipWhen(promtool is null, "promtool is missing. Run ./scripts/dev/install-test-tools.sh.");
        object[] tests =
        [
            Case(i => Series[i].Healthy),
            Case(i => Series[i].Metric is "actordist_cloud_configured" or "actordist_servers_desired" ? "0" : Series[i].Healthy),
            Case(_ => "_", "ClusterDown"),
            Case(i => Series[i].Metric is "up" ? "0" : "_", "ClusterDown", "NodeDown"),
            .. Series.Index().Where(bad => bad.Item.Alert is not null)
                .Select(bad => Case(i => i == bad.Index ? bad.Item.Spoiled! : Series[i].Healthy, bad.Item.Alert!)),
        ];
        using var folder = new TemporaryDirectory();
        var (file, text) = (Path.Combine(folder.Path, "test.json"), JsonSerializer.Serialize(new { rule_files = new[] { Rules }, tests }));
        await File.WriteAllTextAsync(file, text, TestContext.Current.CancellationToken);

        var result = await Script.RunAsync(promtool, folder.Path, "test", "rules", file);

        Assert.True(result.ExitCode == 0, result.ToString());
        var lines = await File.ReadAllLinesAsync(Rules, TestContext.Current.CancellationToken);
        Assert.All(lines.SelectMany(line => line.Split("- alert: ").Skip(1)), alert => Assert.Contains(alert, text, StringComparison.Ordinal));
    }

    private static object Case(Func<int, string> valuesOf, params string[] alerts)
    {
        var minutes = alerts switch
        {
            [] or ["VersionsDiffer"] => 1500,
            ["DiskFillsUp"] => 70,
            _ => 30,
        };
        return new
        {
            interval = "1m",
            input_series = Series.Select((each, i) =>
                new { series = $"{each.Metric}{{job='actordist',{each.Labels}}}", values = $"{valuesOf(i)}x{minutes}" }),
            promql_expr_test = new[]
            {
                new
                {
                    expr = "group by (alertname) (ALERTS{alertstate='firing'})",
                    eval_time = $"{minutes}m",
                    exp_samples = alerts.Select(alert => new { labels = $"{{alertname='ActorDist{alert}'}}", value = 1 }),
                },
            },
        };
    }
}
