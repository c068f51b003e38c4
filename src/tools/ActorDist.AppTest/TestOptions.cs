using System.CommandLine;
using System.CommandLine.Parsing;
using System.Globalization;
using ActorDist.AppTest.Runs;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Commands;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Applications;
using ActorDist.Lab.Launcher;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest;

/// <summary>The options of <c>lab test</c>.</summary>
internal sealed class TestOptions
{
    /// <summary>A simulated request costs milliseconds of CPU time, and most of a run is spent waiting for timeouts.</summary>
    private const int SimulatedRate = 2;

    private const int ProcessRate = 20;

    private readonly CheckOptions _check = new();

    private readonly Option<string?> _checkFile = new("--check")
    {
        Description = $"Take the check from another {AppFile.Name}, or from the one in a folder.",
        HelpName = "FILE",
    };

    private readonly Option<string[]> _faults = new("--faults")
    {
        Description = $"The kinds of fault, with commas, or none: {FaultSchedule.Names}. Default: all but blackout.",
        HelpName = "KINDS",
        DefaultValueFactory = _ => [],
    };

    private readonly Option<bool> _available = new("--available")
    {
        Description = "It is a violation if the majority acknowledges no write during a partition.",
    };

    private readonly Option<int> _rounds = BoundedOption.Number("--rounds", "How often to inject each kind of fault.", 1, 1, 100);

    private readonly Option<int?> _rate = BoundedOption.Optional(
        "--rate", $"Writes per second between the bursts. Default: {ProcessRate}, or {SimulatedRate} in the simulator.", 1, 200);

    private readonly Option<int> _timeout = BoundedOption.Number("--timeout", "Seconds that a client waits for an answer.", 5, 1, 60);

    private readonly Option<int> _seed = BoundedOption.Number(
        "--seed", "Chooses the faults. In the simulator, the same seed and build give the same run.", 1, 0, 1_000_000_000);

    private readonly Option<string?> _only = new("--only")
    {
        Description = "Inject only the seed's faults with these numbers, such as 2,5. With 0, inject none.",
        HelpName = "NUMBERS",
    };

    public AppOptions App { get; } = new();

    public Option<int?> Nodes { get; } = BoundedOption.Optional("--nodes", "Number of nodes. Default: 3.", 1, NodeSpec.MaxNodes);

    public Option<string[]> Settings { get; } = new("--set")
    {
        Description = "Override an Akka setting, as path=value. May be repeated.",
        DefaultValueFactory = _ => [],
    };

    public Option<bool> Simulate { get; } = new("--simulate")
    {
        Description = "Run the unchanged program in the simulator: faster, and a failure replays exactly. Requires Linux.",
    };

    public Option<string?> UpgradeFrom { get; } = new("--upgrade-from")
    {
        Description = "Start with the build of a git revision or a folder, roll to the current one, and back. It injects only the --faults "
            + "that you name.",
        HelpName = "REF",
    };

    public Option<int> Seeds { get; } = BoundedOption.Number(
        "--seeds", "Number of runs, with consecutive seeds. It stops at the first that is not held.", 1, 1, 100_000);

    public Option<int> MinimizeSeconds { get; } = BoundedOption.Number(
        "--minimize-seconds", "How long the simulator may rerun a violation with fewer faults.", 10, 0, 3600);

    public Option<string?> Report { get; } = new("--report")
    {
        Description = "Directory for report.html and the nodes' logs. Default: actordist-runs/test-TIME in the temporary directory.",
        HelpName = "FOLDER",
    };

    public Option<bool> Json { get; } = new("--json") { Description = "Print only the result, as one JSON object." };

    public IEnumerable<Option> All =>
    [
        .. App.All, Settings, Nodes, .. _check.All, _available, _checkFile, Simulate, UpgradeFrom, _faults, _rounds, _rate, _timeout,
        _seed, Seeds, _only, MinimizeSeconds, Report, Json,
    ];

    /// <summary>The options on the command line, each with one value or none.</summary>
    public static List<(string Name, string? Value)> Typed(ParseResult parsed) =>
    [
        .. from result in parsed.CommandResult.Children.OfType<OptionResult>()
           where !result.Implicit
           from value in result.Tokens.Select(string? (token) => token.Value).DefaultIfEmpty()
           select (result.Option.Name, value),
    ];

    /// <summary>The first run.</summary>
    /// <exception cref="ClusterException">The check or another option is invalid.</exception>
    public TestSettings Read(ParseResult parsed, AppSpec app)
    {
        var isSimulated = parsed.GetValue(Simulate);
        var isUpgrade = parsed.GetValue(UpgradeFrom) is not null;
        if (isSimulated && isUpgrade)
            throw new ClusterException("An upgrade runs two builds, which requires real processes. Leave out --simulate.");

        var typed = _check.Read(parsed) with { Faults = parsed.GetRequiredValue(_faults), Available = parsed.GetValue(_available) };
        var file = parsed.GetValue(_checkFile) is { } path ? CheckIn(path) : AppFile.CheckOf(app);
        var check = typed.Over(isUpgrade ? file with { Faults = [] } : file);
        _ = FaultSchedule.Parse(check.Faults);
        new CheckClient(new CheckDefinition(check), new Random()).Dispose();

        var rate = parsed.GetValue(_rate) ?? (isSimulated ? SimulatedRate : ProcessRate);
        var timeout = TimeSpan.FromSeconds(parsed.GetValue(_timeout));
        return new TestSettings(check, parsed.GetValue(_seed), parsed.GetValue(_rounds), rate, timeout)
        {
            Only = parsed.GetValue(_only) is { } only ? NumbersIn(only) : null,
        };
    }

    private static CheckPlan CheckIn(string path)
    {
        var file = Directory.Exists(path) ? Path.Combine(path, AppFile.Name) : path;
        return File.Exists(file) ? AppFile.At(file).Check : throw new ClusterException($"--check names {file}, which does not exist.");
    }

    private static List<int> NumbersIn(string list) =>
    [
        .. list.Split(',', StringSplitOptions.TrimEntries).Select(text =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : throw new ClusterException($"--only takes numbers such as 2,5; got '{list}'.")),
    ];
}
