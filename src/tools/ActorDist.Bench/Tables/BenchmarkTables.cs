using System.Globalization;
using System.Text.Json.Nodes;
using ActorDist.Bench.Autoscale.Scaling;
using ActorDist.Bench.Failover.ClientWait;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Output;
using ActorDist.Harness.Runs;

namespace ActorDist.Bench.Tables;

/// <summary>The tables of docs/reference/benchmarks.md. Paths are relative to the checkout.</summary>
internal static class BenchmarkTables
{
    private const string Rate = "Per second (p50, p99 in ms)";

    private static readonly string[] ShortRounds = ["--rounds", "5", "--seconds", "1", "--warm-up", "30"];
    private static readonly string[] AgainstEtcd = ["Workload", Rate, "etcd", "Ratio"];
    private static readonly string[] AgainstBothEtcdForms =
        [.. AgainstEtcd, "etcd, idempotent Txn", "Ratio", "Register operations per request"];

    /// <summary>Five rounds show a trend only if they are strictly ordered. Seven show it through some noise.</summary>
    private static readonly string[] TrendRounds = ["--rounds", "7", "--seconds", "1", "--warm-up", "30"];

    private static readonly string[] Callers = [Caller.Client, Caller.Balancer, Caller.EtcdClient, Caller.EtcdResending];

    public static IReadOnlyList<BenchmarkTable> All { get; } =
    [
        Scaling("contended", "10 groups"),
        Scaling("uncontended", "1,000 groups", "--groups", "1000", "--no-cloud"),
        new("first-load", ["bench.sh", "scaling", "--first-load", "scripts/pbm", "--rounds", "3"], ["Workload", Rate], result =>
            [["The first 1,000 requests on five new nodes", RateOf(result["rows"]![0]!["median"]!)]]),
        new(
            "overload",
            ["lab.sh", "run", "cascade", "--world", "processes"],
            ["Runs that held", .. OverloadCounts.Names.Select(Capitalized)],
            runs => [Overload([.. Each(runs)])]) { ExperimentRuns = 5 },
        new(
            "messages",
            ["lab.sh", "simulate", "cluster", "--plan", "tests/message-counts.json"],
            ["Members", "Messages per request, one client", "With 64 clients", "Idle messages per second"],
            result => Each(result["runs"]).Select(run => run["messages"]!).Select(counts => (string[])
                [$"{counts["members"]}", Number(counts["perSingleRequest"], "0.0"), Number(counts["perConcurrentRequest"], "0.0"), Number(counts["idlePerSecond"])])),
        new(
            "failover",
            ["bench.sh", "takeover", "--system", "evidence", "--profile", "production", "--case", "plain", "--case", "oldest", "--kills", "5"],
            ["Killed member", "Median s", "Longest s"],
            result => Each(result["stages"]).Select(stage => (string[])
            [
                (string?)stage["case"] is "oldest" ? "The oldest, which hosts the shard coordinator" : "Any other",
                Number(stage["answered"]!["p50"], "0.00"), Number(stage["answered"]!["max"], "0.00"),
            ])),
        new(
            "client-wait",
            ["bench.sh", "takeover", "--client-wait", "--profile", "production", "--kills", "3"],
            ["Longest wait in s; put rate", "`ActorDist.Client`", Caller.Balancer, "etcd's client", Caller.EtcdResending],
            ClientWaits)
        {
            NeedsEtcd = true,
        },
        new(
            "registers",
            [
                "bench.sh", "registers", "--leader", "--only", "put", "--only", "linearizable get", "--only", "put of one key",
                "--registers", "5000", .. TrendRounds,
            ],
            AgainstBothEtcdForms,
            result => Each(result["comparison"]).Select(Compared)) { NeedsEtcd = true },
        new(
            "transactions",
            [
                "bench.sh", "transactions", "--only", "write 5 keys, 64 clients", "--only", "add to the same 2 keys, 64 clients",
                .. TrendRounds,
            ],
            AgainstBothEtcdForms,
            result => Each(result["transactions"]).Select(Compared)) { NeedsEtcd = true },
        new("quorum", ["bench.sh", "quorum", .. ShortRounds], [Rate, "Put", "Get"], result =>
            Each(result["stores"]).GroupBy(row => $"{row["store"]}", StringComparer.Ordinal)
                .Select(store => (string[])[Capitalized(store.Key), .. store.Select(row => RateOf(row["median"]!))])),
        new("repair", ["bench.sh", "repair"], ["Missed writes", "Seconds until complete", "Puts/s meanwhile", "Puts/s afterwards", "Idle % of a core"], result =>
        [
            [
                .. ((string[])["missed", "seconds", "rateDuring", "rateAfter"]).Select(field => Number(result["repair"]![field])),
                Number(result["repair"]!["idlePercent"], "0.00"),
            ],
        ]),
    ];

    private static IEnumerable<string[]> ClientWaits(JsonNode result)
    {
        var putShares = Each(result["shares"]).Where(row => (string?)row["operation"] is Caller.Put).ToDictionary(KeyOf);
        foreach (var fault in Each(result["waits"]).GroupBy(row => $"{row["fault"]}", StringComparer.Ordinal))
        {
            var cells = fault.ToDictionary(row => $"{row["system"]}", CellOf, StringComparer.Ordinal);
            yield return [Capitalized(fault.Key), .. Callers.Select(caller => cells.GetValueOrDefault(caller, Cells.Nothing))];
        }

        static (string, string) KeyOf(JsonNode row) => ($"{row["fault"]}", $"{row["system"]}");

        string CellOf(JsonNode row)
        {
            var wait = $"{Number(row["longestWait"]!["p50"], "0.0")} ({Number(row["longestWait"]!["max"], "0.0")})";
            if (!putShares.TryGetValue(KeyOf(row), out var share))
                return wait;

            return $"{wait}; {Number(share["median"])}% ({Number(share["worst"])}%)";
        }
    }

    private static string[] Overload(JsonNode[] runs)
    {
        var held = runs.Count(run => (string?)run["verdict"] is "held");
        return [$"{held} of {runs.Length}", .. OverloadCounts.Names.Select(MedianOf)];

        // A run has no figures if a node ended in it.
        string MedianOf(string figure)
        {
            var values = runs.Select(run => (double?)run["counts"]?[figure]).OfType<double>().Order().ToArray();
            if (values.Length == 0)
                return Cells.Nothing;

            return Number((values[(values.Length - 1) / 2] + values[values.Length / 2]) / 2);
        }
    }

    private static JsonNode RowOf(JsonNode result, string system) =>
        Each(result["rows"]).Single(row => string.Equals((string?)row["system"], system, StringComparison.Ordinal));

    /// <summary>An even number of rounds gives each of our two clients the first window equally often.</summary>
    private static BenchmarkTable Scaling(string name, string groups, params string[] options) => new(
        name,
        ["bench.sh", "scaling", .. options, "--to-owners", "--rounds", "8", "--warm-up", "70"],
        [.. AgainstEtcd, "Ratio to PostgreSQL", "CPU µs per request (etcd)", "Disk KiB per request (etcd)", "Private MiB per node (etcd)"],
        result =>
        [
            ScalingCells($"{groups}, `ActorDist.Client`", result, ScalingRun.RoutedName(SystemNames.Ours)),
            ScalingCells($"{groups}, any node", result, SystemNames.Ours),
            ScalingCells($"{groups}, PostgreSQL design", result, SystemNames.Postgres),
        ])
    {
        NeedsEtcd = true,
        NeedsPostgres = true,
    };

    private static string[] ScalingCells(string title, JsonNode result, string system)
    {
        var row = RowOf(result, system);
        var etcd = RowOf(result, SystemNames.Etcd);
        return
        [
            title,
            RateOf(row["median"]!),
            RateOf(etcd["median"]!),
            Cells.Ratio((double?)row["ratios"]![SystemNames.Etcd]),
            Cells.Ratio((double?)row["ratios"]![SystemNames.Postgres]),
            BesideEtcd(each => Number(each["median"]!["serverCpuMicrosPerOp"])),
            BesideEtcd(each => Cells.Kibibytes((double?)each["diskBytesPerRequest"])),
            BesideEtcd(each => Cells.Mebibytes((double)each["privateBytes"]!)),
        ];

        string BesideEtcd(Func<JsonNode, string> cell) => $"{cell(row)} ({cell(etcd)})";
    }

    private static string[] Compared(JsonNode row) =>
    [
        .. Compared(Capitalized($"{row["workload"]!["title"]}"), row["ours"]!, row["etcd"]!),
        row["etcdIdempotent"] is { } idempotent ? RateOf(idempotent) : Cells.Nothing,
        Cells.Ratio((double?)row["ratioToIdempotent"]),
        Cells.Hundredths((double?)row["ours"]!["registerOperationsPerRequest"]),
    ];

    private static string[] Compared(string title, JsonNode ours, JsonNode etcd) =>
        [title, RateOf(ours), RateOf(etcd), Cells.Ratio((double)ours["opsPerSecond"]! / (double)etcd["opsPerSecond"]!)];

    private static string RateOf(JsonNode measured)
    {
        var p50 = Cells.Milliseconds((double)measured["p50Ms"]!);
        var p99 = Cells.Milliseconds((double)measured["p99Ms"]!);
        var rate = $"{Number(measured["opsPerSecond"])} ({p50}, {p99})";
        var trend = (string?)measured["trend"];
        return trend is "rising" or "falling" ? $"{rate}, still {trend}" : rate;
    }

    private static string Number(JsonNode? value, string format = "N0") => ((double)value!).ToString(format, CultureInfo.InvariantCulture);

    private static string Capitalized(string text) => text is ['p', >= '0' and <= '9', ..] ? text : $"{char.ToUpperInvariant(text[0])}{text[1..]}";

    private static IEnumerable<JsonNode> Each(JsonNode? array) => array!.AsArray().OfType<JsonNode>();
}
