using System.CommandLine;
using System.Globalization;
using ActorDist.Course.Maelstrom.Network;
using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Course.Maelstrom.Workloads;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Verification.Transactions;

namespace ActorDist.Course.Maelstrom;

/// <summary><c>lab node test</c>: options have the names, meanings and defaults of <c>maelstrom test</c>.</summary>
internal static class NodeCommand
{
    private const int MostNodes = 100;
    private const int MostClients = 1000;

    private static readonly Option<string> Workload = OneOf(
        AllWorkloads.Names,
        new("--workload", "-w")
        {
            Description = "The requests to send and the properties to check.",
            DefaultValueFactory = _ => "lin-kv",
        });

    private static readonly Option<string> Program = new("--bin") { Description = "The node program, started once per node: an executable, a .NET project or a C# file.", Required = true, HelpName = "file" };
    private static readonly Argument<string[]> Arguments = new("arguments") { Description = "The program's own arguments, after --.", Arity = ArgumentArity.ZeroOrMore };
    private static readonly Option<int?> NodeCount = BoundedOption.Optional(
        "--node-count", "Number of nodes. They are named n0, n1 and so on.", 1, MostNodes);

    private static readonly Option<string> NodeNames = Named("--nodes", "Comma-separated node names.", "n1,n2,n3,n4,n5", IsName, "start with a letter other than c and contain only letters, digits and hyphens");

    private static readonly Option<string> Concurrency = Checked(
        new Option<string>("--concurrency")
        {
            Description = "Number of concurrent clients. 4n means four per node.",
            DefaultValueFactory = _ => "1n",
            HelpName = "number[n]",
        },
        text => Clients(text, nodes: 1) is null
            ? $"--concurrency must be a number from 1 to {MostClients}, optionally followed by n, as in 4n."
            : null);

    private static readonly Option<double> Rate = Real("--rate", "Total operations per second.", 5, 0, 100_000);
    private static readonly Option<double> TimeLimit = Real("--time-limit", "Duration of the workload in seconds.", 60, 0.1, 86_400);
    private static readonly Option<double> MeanLatency = Real("--latency", "Mean latency between nodes in milliseconds. Clients have no latency.", 0, 0, 60_000);

    private static readonly Option<LatencyShape> LatencyDist = new("--latency-dist") { Description = "Latency distribution.", DefaultValueFactory = _ => LatencyShape.Constant };

    private static readonly Option<string> Nemesis = Named(
        "--nemesis", $"Comma-separated faults to inject: {string.Join("; ", TestFaults.Known.Select(fault => $"{fault.Key} ({fault.Value})"))}.", "", TestFaults.Known.ContainsKey,
        $"are {string.Join(", ", TestFaults.Known.Keys)}");

    private static readonly Option<double> NemesisInterval = Real("--nemesis-interval", "Mean duration of a fault, and of the gap between faults, in seconds.", 10, 0.1, 3600);
    private static readonly Option<double> Recovery = Real("--recovery", "Seconds to wait before the final reads of sets, counters and logs. A failed final read is retried for as long.", 10, 0, 600);

    private static readonly Option<string> ConsistencyModels = Named(
        "--consistency-models", $"Comma-separated models to check transactions against: {string.Join(", ", IsolationLevels.All)}.", "strict-serializable",
        name => IsolationLevels.All.Contains(name, StringComparer.Ordinal), $"are {string.Join(", ", IsolationLevels.All)}");

    private static readonly Option<string?> Availability = Checked(
        new Option<string?>("--availability") { Description = "The fraction of operations that must succeed: total, or a number from 0 to 1.", HelpName = "part" },
        text => text is not null && Part(text) is null ? "--availability must be total or a number from 0 to 1." : null);

    private static readonly Option<string> Topology = OneOf(
        Network.Topology.Names, new("--topology") { Description = "The topology sent to broadcast nodes.", DefaultValueFactory = _ => "grid" });

    private static readonly Option<int?> KeyCount = BoundedOption.Optional("--key-count", "Number of active keys for transactions and kafka (default: 10).", 1, 10_000);
    private static readonly Option<int> MaxTransactionLength = BoundedOption.Number(
        "--max-txn-length", "Maximum number of steps in a transaction.", 4, 1, 1000);
    private static readonly Option<int> MaxWritesPerKey = BoundedOption.Number(
        "--max-writes-per-key", "Maximum number of writes per key, for transactions and kafka.", 16, 1, 1_000_000);
    private static readonly Option<int> TestCount = BoundedOption.Number("--test-count", "Number of runs, with consecutive seeds. Stops at the first that is not held.", 1, 1, 10_000);
    private static readonly Option<int> Seed = BoundedOption.Number("--seed", "Random seed for requests, latencies and faults. Process timing still varies.", 1, 0, int.MaxValue - 10_000);
    private static readonly Option<bool> LogStderr = new("--log-stderr") { Description = "Show the nodes' standard error." };
    private static readonly Option<bool> LogNetSend = new("--log-net-send") { Description = "Show every message when it is sent." };
    private static readonly Option<bool> LogNetReceive = new("--log-net-recv") { Description = "Show every message when it arrives." };
    private static readonly Option<DirectoryInfo?> Report = new("--report")
    {
        Description = "Directory for the history, the nodes' standard error and report.html (default: actordist-runs/node-WORKLOAD-TIME in the "
        + "temporary directory)."
    };
    private static readonly Option<bool> Json = new("--json") { Description = "Print only the result, as one JSON object." };

    /// <summary>Builds the command.</summary>
    public static Command Create()
    {
        var test = new Command(
            "test",
            "Test a program of yours, in any language, that speaks Maelstrom's protocol: JSON lines on standard input and output. Exit code 0: held, 1: violated, 3: unknown, 2: bad usage or the program cannot "
            + "start. Examples: lab.sh node test -w echo --bin ./echo.py --time-limit 5; lab.sh node test -w lin-kv --bin ./kv --node-count 5 --concurrency 4n --rate 100 --time-limit 30 "
            + "--nemesis partition,kill; lab.sh node test -w broadcast --bin dotnet -- node.dll --verbose")
        {
            Workload, Program, NodeCount, NodeNames, Concurrency, Rate, TimeLimit, MeanLatency, LatencyDist, Nemesis, NemesisInterval, Recovery, ConsistencyModels, Availability, Topology,
            KeyCount, MaxTransactionLength, MaxWritesPerKey, TestCount, Seed, LogStderr, LogNetSend, LogNetReceive, Report, Json, Arguments,
        }.WithAction(RunAsync);
        return new Command("node", "Test your own nodes under faults.") { test };
    }

    /// <summary>The options of a parsed command line.</summary>
    public static NodeTestOptions Options(ParseResult parsed)
    {
        string[] nodes = parsed.GetValue(NodeCount) is { } count ? [.. Enumerable.Range(0, count).Select(node => $"n{node}")] : Split(parsed.GetRequiredValue(NodeNames));
        return new NodeTestOptions(
            parsed.GetRequiredValue(Workload),
            parsed.GetRequiredValue(Program),
            parsed.GetValue(Arguments) ?? [],
            new WorkloadOptions(
                nodes,
                Math.Min(MostClients, Clients(parsed.GetRequiredValue(Concurrency), nodes.Length)!.Value),
                parsed.GetRequiredValue(Topology),
                Split(parsed.GetRequiredValue(ConsistencyModels)),
                parsed.GetValue(KeyCount),
                parsed.GetValue(MaxTransactionLength),
                parsed.GetValue(MaxWritesPerKey)),
            new Latency(parsed.GetValue(MeanLatency), parsed.GetValue(LatencyDist)),
            parsed.GetValue(Rate),
            TimeSpan.FromSeconds(parsed.GetValue(TimeLimit)),
            Split(parsed.GetRequiredValue(Nemesis)),
            TimeSpan.FromSeconds(parsed.GetValue(NemesisInterval)),
            TimeSpan.FromSeconds(parsed.GetValue(Recovery)),
            parsed.GetValue(Availability) is { } least ? Part(least) : null,
            parsed.GetValue(Seed))
        {
            LogErrors = parsed.GetValue(LogStderr),
            LogSent = parsed.GetValue(LogNetSend),
            LogReceived = parsed.GetValue(LogNetReceive),
        };
    }

    private static async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellation)
    {
        if (StrayOptions.Find(parsed, Arguments) is { } error)
        {
            await parsed.InvocationConfiguration.Error.WriteLineAsync($"error: {error}");
            return CommandAction.BadUsage;
        }

        if (StrayOptions.Note(parsed, Arguments) is { } note)
            await parsed.InvocationConfiguration.Error.WriteLineAsync(note);

        var command = Installation.Current.Hint("./scripts/lab.sh ") + string.Join(' ', parsed.Tokens);
        return await new NodeTestSession(Options(parsed), parsed.GetValue(TestCount), parsed.GetValue(Report)?.FullName, parsed.GetValue(Json), command)
            .RunAsync(cancellation);
    }

    private static string[] Split(string names) => names.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static bool IsName(string name) => char.IsAsciiLetter(name[0]) && !Protocol.Message.IsClient(name) && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');

    private static int? Clients(string? text, int nodes)
    {
        var isPerNode = text?.EndsWith('n') is true;
        return int.TryParse(isPerNode ? text![..^1] : text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number is >= 1 and <= MostClients
            ? number * (isPerNode ? nodes : 1)
            : null;
    }

    private static double? Part(string text) => text is "total" ? 1
        : double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var part) && part is >= 0 and <= 1 ? part : null;

    private static Option<string> Named(string name, string description, string otherwise, Predicate<string> isKnown, string rule) =>
        Checked(new Option<string>(name) { Description = description, DefaultValueFactory = _ => otherwise, HelpName = "names" }, text =>
        {
            var names = Split(text ?? "");
            return Array.Find(names, each => !isKnown(each)) is { } wrong ? $"{name}: '{wrong}' is not valid. Names {rule}."
                : names.Length == 0 && otherwise.Length > 0 ? $"{name} requires at least one name, for example {otherwise}."
                : names.Distinct(StringComparer.Ordinal).Count() < names.Length ? $"{name}: a name is listed twice."
                : null;
        });

    private static Option<string> OneOf(IEnumerable<string> names, Option<string> option)
    {
        option.AcceptOnlyFromAmong([.. names]);
        return option;
    }

    private static Option<T> Checked<T>(Option<T> option, Func<T?, string?> complaint)
    {
        option.Validators.Add(result =>
        {
            if (complaint(result.GetValueOrDefault<T>()) is { } wrong)
                result.AddError(wrong);
        });
        return option;
    }

    private static Option<double> Real(string name, string description, double otherwise, double least, double most) => Checked(
        new Option<double>(name) { Description = description, DefaultValueFactory = _ => otherwise, HelpName = "number" },
        value => value >= least && value <= most ? null : $"{name} must be {least} to {most}; it is {value}.");
}
