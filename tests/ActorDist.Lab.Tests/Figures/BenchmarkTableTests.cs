using System.Text.Json.Nodes;
using ActorDist.Bench.Autoscale.Scaling;
using ActorDist.Bench.Failover.ClientWait;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Bench.Tables;
using ActorDist.Corpora;
using Xunit;

namespace ActorDist.Lab.Tests.Figures;

public sealed class BenchmarkTableTests
{
    private const string End = "<!-- end of figures -->";

    private static readonly BenchmarkTable Contended = BenchmarkTables.All[0];

    [Fact]
    public void A_scaling_table_leads_with_the_routed_client_and_shows_the_median_of_the_rounds_ratios()
    {
        ScalingRow[] rows =
        [
            Row("actordist", mebibytes: 200, diskBytes: 30_720, 500, 500, 500),
            Row("to owners", mebibytes: 200, diskBytes: 20_480, 1000, 1500, 4000),
            Row("postgresql", mebibytes: 150, diskBytes: 1536, 1000, 3000, 8000),
            Row("etcd", mebibytes: 50, diskBytes: 5120, 2000, 1000, 2000),
        ];

        var lines = Contended.Render(JsonNode.Parse(new ScalingReport(BenchMachine.Here(), rows).ToJson())!, "here").Split('\n');

        // The ratio of the median rates would be 0.75x.
        Assert.Equal(
            "| 10 groups, `ActorDist.Client` | 1,500 (7.50, 30.0) | 2,000 (7.50, 30.0) | 1.50x | 0.50x | "
            + "900 (900) | 20.0 (5.0) | 200 (50) |",
            lines[2]);
        Assert.StartsWith("| 10 groups, any node | 500 ", lines[3], StringComparison.Ordinal);
        Assert.EndsWith("| 3.00x | 1.00x | 900 (900) | 1.5 (5.0) | 150 (50) |", lines[4], StringComparison.Ordinal);

        static ScalingRow Row(string name, long mebibytes, double diskBytes, params double[] rates) =>
            new(name, [.. rates.Select(rate => new Measurement(rate, 7.5, 30, 900, 0, 0, 0, null))])
            {
                PrivateBytes = mebibytes << 20,
                DiskBytesPerRequest = diskBytes,
            };
    }

    [Fact]
    public void The_overload_table_counts_failed_runs_and_includes_them_in_its_medians()
    {
        var runs = JsonNode.Parse("""
            [{"verdict":"held","counts":{"capacity per second":900}}, {"verdict":"violated","counts":{"capacity per second":500}},
             {"verdict":"unknown","counts":{"capacity per second":600}}, {"verdict":"violated","counts":{}}]
            """)!;

        var table = BenchmarkTables.All.Single(each => each.Name is "overload").Render(runs, "here");

        Assert.Contains("| 1 of 4 | 600 |", table, StringComparison.Ordinal);
    }

    [Fact]
    public void A_slow_fault_shows_each_callers_own_put_rate_beside_its_wait()
    {
        var result = JsonNode.Parse("""
            {"waits":[{"system":"actordist","fault":"slow disk","longestWait":{"p50":1.2,"max":1.7}},
                      {"system":"etcd","fault":"slow disk","longestWait":{"p50":2.1,"max":2.3}},
                      {"system":"actordist","fault":"kill","longestWait":{"p50":0.1,"max":0.4}}],
             "shares":[{"system":"actordist","fault":"slow disk","operation":"scaling request","median":115,"worst":109},
                       {"system":"actordist","fault":"slow disk","operation":"put","median":98,"worst":95},
                       {"system":"etcd","fault":"slow disk","operation":"put","median":2,"worst":1}]}
            """)!;

        var table = BenchmarkTables.All.Single(each => each.Name is "client-wait").Render(result, "here");

        Assert.Contains("| Slow disk | 1.2 (1.7); 98% (95%) | - | 2.1 (2.3); 2% (1%) | - |", table, StringComparison.Ordinal);
        Assert.Contains("| Kill | 0.1 (0.4) | - | - | - |", table, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_text_between_its_markers_is_replaced() => Assert.Equal(
        $"before {Contended.Marker}\n\nnew\n{End} after {End}", Contended.InsertInto($"before {Contended.Marker} old {End} after {End}", "new"));

    [Fact]
    public void A_missing_end_marker_does_not_swallow_the_next_table() =>
        Assert.Null(Contended.InsertInto($"{Contended.Marker} old {BenchmarkTables.All[1].Marker} other {End}", "new"));

    [Fact]
    public void The_balancer_is_measured_with_the_settings_of_the_guide()
    {
        var guide = File.ReadAllText(Path.Combine(CorpusFolder.RepositoryRoot(), "docs/operate/deploy.md"));

        var block = $"```haproxy\n{GuideBalancer.ReadSettings()}```";
        Assert.Contains(block.ReplaceLineEndings(), guide.ReplaceLineEndings(), StringComparison.Ordinal);
    }

    [Fact]
    public void The_figures_of_the_readme_follow_the_benchmarks_page()
    {
        var readme = File.ReadAllText(Path.Combine(CorpusFolder.RepositoryRoot(), "README.md"));
        var page = File.ReadAllText(Path.Combine(CorpusFolder.RepositoryRoot(), "docs/reference/benchmarks.md"));
        var remeasured = $"| Put, 64 clients | 12 (1, 2) | 34 (3, 4) |\n{page}";

        Assert.Equal(readme, Headlines.Update(readme, page));
        Assert.Contains("idempotency keys | 12 | 34 |", Headlines.Update(readme, remeasured), StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_has_only_these_tables_and_at_most_33_rows()
    {
        var page = File.ReadAllText(Path.Combine(CorpusFolder.RepositoryRoot(), "docs/reference/benchmarks.md"));

        Assert.All(BenchmarkTables.All, table => Assert.Contains($"`{table.Command}`", page, StringComparison.Ordinal));
        Assert.DoesNotContain("\n|", BenchmarkTables.All.Aggregate(page, (text, table) => table.InsertInto(text, "")!), StringComparison.Ordinal);
        Assert.InRange(
            page.Split('\n').Count(line => line.StartsWith('|')) - (2 * BenchmarkTables.All.Count), BenchmarkTables.All.Count, 33);
    }
}
