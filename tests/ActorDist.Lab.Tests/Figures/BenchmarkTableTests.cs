using System.Text.Json.Nodes;
using ActorDist.Bench.Failover.ClientWait;
using ActorDist.Corpora;
using ActorDist.Lab.Benchmarks;
using Xunit;

namespace ActorDist.Lab.Tests.Figures;

public sealed class BenchmarkTableTests
{
    private const string End = "<!-- end of figures -->";

    private static readonly BenchmarkTable Contended = BenchmarkTables.All[0];

    [Fact]
    public void A_table_shows_the_measurements_and_their_ratio()
    {
        var result = JsonNode.Parse("""
            {"rows":[{"system":"actordist","median":{"opsPerSecond":1500,"p50Ms":37,"p99Ms":75},"privateBytes":209715200},
                     {"system":"etcd","median":{"opsPerSecond":2000,"p50Ms":7.5,"p99Ms":30},"privateBytes":52428800}]}
            """)!;

        Assert.Contains("| 1,500 (37.0, 75.0) | 2,000 (7.50, 30.0) | 0.75x | 200 (50) |", Contended.Render(result, "here"), StringComparison.Ordinal);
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
