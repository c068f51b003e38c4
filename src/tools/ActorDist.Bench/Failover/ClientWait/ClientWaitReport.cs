using System.Text.Json;
using ActorDist.Bench.Registers.Output;

namespace ActorDist.Bench.Failover.ClientWait;

/// <summary>Collects and prints the results of the client-wait benchmark.</summary>
internal sealed class ClientWaitReport(BenchMachine machine)
{
    private readonly List<Wait> _waits = [];
    private readonly List<Rate> _rates = [];

    public void Add(Wait wait) => _waits.Add(wait);

    public void Add(Rate rate) => _rates.Add(rate);

    public string ToJson()
    {
        var report = new { Machine = machine, Waits = LongestWaits(), Shares = Shares(), Rounds = _waits, Rates = _rates };
        return JsonSerializer.Serialize(report, JsonSerializerOptions.Web);
    }

    public void Print()
    {
        Console.WriteLine($"{machine}; the longest wait of a round in seconds, p50 / p95 / max");
        Print(LongestWaits().Select(row => new Cell(row.Fault, row.System, $"{row.LongestWait}")));
        if (_rates.Count == 0)
            return;

        Console.WriteLine();
        Console.WriteLine("The rate as a percentage of the healthy one, median (worst)");
        Print(Shares().Select(row => new Cell($"{row.Fault}, {row.Operation}", row.System, $"{row.Median:0} ({row.Worst:0})")));
    }

    private static void Print(IEnumerable<Cell> cells)
    {
        var rows = cells.ToLookup(cell => cell.Row, StringComparer.Ordinal);
        string[] columns = [.. rows.SelectMany(row => row).Select(cell => cell.Column).Distinct(StringComparer.Ordinal)];
        var table = new MarkdownTable(["fault", .. columns]);
        foreach (var row in rows)
        {
            var texts = row.ToDictionary(cell => cell.Column, cell => cell.Text, StringComparer.Ordinal);
            table.Add([row.Key, .. columns.Select(column => texts.GetValueOrDefault(column, Cells.Nothing))]);
        }

        table.Print();
    }

    private IEnumerable<WaitRow> LongestWaits() =>
        from wait in _waits
        group (double?)wait.Seconds.Values.Max() by new { wait.System, wait.Fault } into rounds
        select new WaitRow(rounds.Key.System, rounds.Key.Fault, Spread.Of(rounds)!);

    private IEnumerable<ShareRow> Shares() =>
        from rate in _rates
        group (double?)rate.Percent by new { rate.System, rate.Fault, rate.Operation } into rounds
        select new ShareRow(rounds.Key.System, rounds.Key.Fault, rounds.Key.Operation, Spread.Of(rounds)!.P50, rounds.Min()!.Value);

    /// <summary>One caller's longest wait for each of its operations in one round.</summary>
    public sealed record Wait(string System, string Fault, string Victim, IReadOnlyDictionary<string, double> Seconds);

    /// <summary>The calls per second without and with the fault, in one round.</summary>
    public sealed record Rate(string System, string Fault, string Victim, string Operation, double Healthy, double Slow)
    {
        public double Percent => 100 * Slow / Math.Max(Healthy, 1);
    }

    private sealed record WaitRow(string System, string Fault, Spread LongestWait);

    private sealed record ShareRow(string System, string Fault, string Operation, double Median, double Worst);

    private sealed record Cell(string Row, string Column, string Text);
}
