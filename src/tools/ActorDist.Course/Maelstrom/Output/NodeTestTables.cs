using System.Globalization;
using ActorDist.Harness.Reports;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;

namespace ActorDist.Course.Maelstrom.Output;

/// <summary>Builds the measurement tables of a node test.</summary>
internal static class NodeTestTables
{
    private static readonly double[] Quantiles = [0, 0.5, 0.95, 0.99, 1];

    public static IReadOnlyList<RunTable> Of(NodeTestResult result)
    {
        var operations = DrawnOperation.Of(result.Events);
        var messages = result.Journal.Counts;
        var tables = new List<RunTable>
        {
            new("Operations", ["operation", "asked", "done", "certainly not done", "unknown", "median, ms", "95 %, ms", "99 %, ms", "longest, ms"],
                [.. operations.GroupBy(each => each.Invocation.Function, StringComparer.Ordinal).Select(Row)]),
            new("Messages", ["between", "sent", "per operation"],
            [
                ["clients and nodes", N(messages.Clients), PerOperation(messages.Clients)],
                ["nodes and services", N(messages.Servers), PerOperation(messages.Servers)],
            ]),
        };
        if (result.Workload is Workloads.GrowingSet && Delays(result.Events) is { Count: > 0 } delays)
        {
            tables.Add(new RunTable(
                "Time until an element appeared in every "
                + "read", [.. Quantiles.Select(part => $"{100 * part:0} %, ms")], [[.. Quantiles.Select(part => Ms(At(delays, part) / 1e6))]]));
        }

        return tables;

        string PerOperation(long count) => operations.Count == 0 ? "" : string.Create(CultureInfo.InvariantCulture, $"{(double)count / operations.Count:0.00}");
    }

    private static IReadOnlyList<string> Row(IGrouping<string, DrawnOperation> function)
    {
        double[] times = [.. function.Where(each => each.End == EventType.Ok).Select(each => (each.To - each.From) * 1000).Order()];
        return
        [
            function.Key, N(function.Count()), N(times.Length), N(function.Count(each => each.End == EventType.Fail)), N(function.Count(each => each.End == EventType.Info)),
            .. times.Length == 0 ? Enumerable.Repeat("", Quantiles.Length - 1) : Quantiles.Skip(1).Select(part => Ms(At(times, part))),
        ];
    }

    private static IReadOnlyList<long> Delays(IReadOnlyList<HistoryEvent> events) =>
        new SetFullJudge(mustBeImmediate: false).Judge(EventHistory.ToOperations(events, new SetCodec())).Delays;

    private static T At<T>(IReadOnlyList<T> sorted, double part) => sorted[Math.Min(sorted.Count - 1, (int)(sorted.Count * part))];

    private static string Ms(double ms) => string.Create(CultureInfo.InvariantCulture, $"{ms:0.0}");

    private static string N(long number) => number.ToString(CultureInfo.InvariantCulture);
}
