using System.Text.Json.Nodes;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;
using ActorDist.Bench.Registers.Output;
using ActorDist.Bench.Tables;
using Xunit;

namespace ActorDist.Lab.Tests.RegisterBench;

public sealed class SteadyStateReportTests
{
    private static readonly BenchWorkload HotPuts = BenchWorkload.All.Single(workload => workload.Kind == OperationKind.PutOfOne);

    private readonly List<(string System, BenchWorkload Workload, Measurement Measured)> _windows = [];

    public SteadyStateReportTests()
    {
        Add(SystemNames.Ours, HotPuts, 500, 400, 300, 200, 100);
        Add(SystemNames.Ours, HotPuts.Unkeyed(), 600, 600, 600, 600, 600);
        Add(SystemNames.Etcd, HotPuts, 200);
        Add(SystemNames.Etcd, HotPuts.Keyed(), 100);
    }

    [Fact]
    public void The_generated_table_shows_plain_and_idempotent_writes_and_marks_a_trend()
    {
        var options = new BenchOptions(new LoadOptions(5, TimeSpan.Zero, TimeSpan.Zero), 5, [], LeaderOnly: false, "production", []);
        var json = new BenchReport(BenchMachine.Here(), options, Rows(), Kills: null, Memory: null).ToJson();

        var lines = BenchmarkTables.All.Single(table => table.Name is "registers").Render(JsonNode.Parse(json)!, "here").Split('\n');

        Assert.Equal(
            "| Put of one key, 64 clients | 300 (1.00, 2.00), still falling | 200 (1.00, 2.00) | 1.50x | 100 (1.00, 2.00) | 3.00x | 1.25 |",
            lines[2]);
        Assert.Equal(
            "| Put of one key without idempotency keys, 64 clients | 600 (1.00, 2.00) | 200 (1.00, 2.00) | 3.00x | - | - | 1.25 |",
            lines[3]);
    }

    [Fact]
    public void The_text_warns_only_about_the_row_that_trends()
    {
        using var output = new StringWriter();

        foreach (var row in Rows())
            MeasurementText.WriteWarnings(output, SystemNames.Ours, row.Workload, row.Ours);

        var warning = Assert.Single(output.ToString().Trim().Split('\n'));
        Assert.Contains("put of one key, 64 clients: the rate was still falling", warning, StringComparison.Ordinal);
    }

    [Fact]
    public void Keyed_puts_are_compared_with_unkeyed_ones() => Assert.Equal(0.5, Rows()[0].RatioToUnkeyed);

    [Fact]
    public void A_failure_of_the_idempotent_baseline_is_not_hidden()
    {
        _windows.Add((SystemNames.Etcd, HotPuts.Keyed(), Measured(100) with { Failed = 1 }));

        Assert.False(Rows()[0].IsClean);
    }

    private static Measurement Measured(double rate) => new(rate, 1, 2, 3, 4, 0, 0, null) { RegisterOperationsPerRequest = 1.25 };

    private void Add(string system, BenchWorkload workload, params double[] rates) =>
        _windows.AddRange(rates.Select(rate => (system, workload, Measured(rate))));

    private IReadOnlyList<ComparisonRow> Rows() =>
        ComparisonRun.RowsOf(HotPuts, _windows.ToLookup(window => (window.System, window.Workload), window => window.Measured));
}
