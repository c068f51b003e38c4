using System.CommandLine;
using ActorDist.Harness.Commands;
using ActorDist.Harness.Processes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Demo;

/// <summary><c>lab demo</c>.</summary>
internal static class DemoCommand
{
    private const int DefaultNodes = 5;
    private const int DefaultGroups = 8;
    private const int ExitViolated = 1;
    private const int ExitUnknown = 3;

    /// <summary>Builds the command.</summary>
    public static Command Create(IEnumerable<string> mutants)
    {
        var nodes = new Option<int>("--nodes") { Description = "Number of nodes.", DefaultValueFactory = _ => DefaultNodes };
        nodes.Validators.Add(Range(nodes, DemoOptions.MinNodes, NodeSpec.MaxNodes, "so that a majority is left when one dies"));
        var requests = new Option<int>("--requests") { Description = "Number of scaling requests.", DefaultValueFactory = _ => 1000 };
        requests.Validators.Add(Range(requests, DemoOptions.MinRequests, DemoOptions.MaxRequests, "because nodes keep them in memory"));
        var kill = new Option<string?>("--kill") { Description = "The node to kill (default: one that is not the oldest)." };
        var seed = new Option<int>("--seed")
        {
            Description = "Random seed. The same seed sends the same requests.",
            DefaultValueFactory = _ => 1
        };
        var profile = new Option<string>("--profile")
        {
            Description = "The settings profile for all nodes.",
            DefaultValueFactory = _ => "demo"
        };
        profile.AcceptOnlyFromAmong([.. ClusterSpec.Profiles]);
        var groups = new Option<int>("--groups")
        {
            Description =
                "Number of scaling groups to resize during the run and check against the cloud's ledger. With 0, no cloud is started.",
            DefaultValueFactory = _ => DefaultGroups,
        };
        groups.Validators.Add(Range(groups, 0, DemoOptions.MaxGroups, "because each is polled ten times per second"));
        var settings = new Option<string[]>("--set")
        {
            Description = "Override a setting, as path=value. May be repeated.",
            DefaultValueFactory = _ => [],
        };
        var mutant = new Option<string?>("--mutant")
        {
            Description = "Run deliberately broken nodes, such as apply-twice or retry-applies-again. Requires a source checkout.",
            HelpName = "NAME",
        };
        if (mutants.ToArray() is [_, ..] names)
            mutant.AcceptOnlyFromAmong(names);
        var keep = new Option<bool>("--keep") { Description = "Leave the cluster running at the end." };
        var json = new Option<bool>("--json") { Description = "Print only the report, as JSON." };

        var demo = new Command("demo", "Kill a node under load and check that every request executed once. Example: demo.sh --nodes 5 --kill n1")
        {
            nodes, requests, kill, seed, profile, groups, settings, mutant, keep, json,
        };
        demo.Validators.Add(result =>
        {
            var (name, count) = (result.GetValue(kill), result.GetResult(nodes)?.GetValueOrDefault<int>() ?? DefaultNodes);
            if (name is not null && !Enumerable.Range(1, count).Any(i => string.Equals(name, $"n{i}", StringComparison.Ordinal)))
            {
                result.AddError($"--kill {name}: the cluster has n1 to n{count}.");
            }
        });
        return demo.WithAction((parsed, cancellation) => RunAsync(
            new DemoOptions(
                parsed.GetValue(nodes),
                parsed.GetValue(requests),
                parsed.GetValue(kill),
                parsed.GetValue(seed),
                parsed.GetRequiredValue(profile),
                parsed.GetValue(groups),
                parsed.GetRequiredValue(settings))
            {
                Mutant = parsed.GetValue(mutant),
                IsRecorded = true,
            },
            parsed.GetValue(keep),
            parsed.GetValue(json),
            cancellation));
    }

    private static async Task<int> RunAsync(DemoOptions options, bool keep, bool json, CancellationToken cancellation)
    {
        var timeline = new DemoTimeline(silent: json);
        timeline.Title($"{options.Nodes} nodes, {options.Requests} requests, seed {options.Seed}, profile {options.Profile}"
            + (options.Mutant is null ? "" : $", mutant {options.Mutant}"));
        var report = await RunAsync(options, timeline, keep, cancellation);
        if (json || Console.IsOutputRedirected)
            Console.WriteLine(report.ToJson());
        return report.Verdict switch
        {
            Verdict.Held => CommandAction.Done,
            Verdict.Violated => ExitViolated,
            _ => ExitUnknown,
        };
    }

    /// <summary>Runs the demo in a temporary folder, which is kept if the verdict is not the expected one.</summary>
    public static async Task<DemoReport> RunAsync(DemoOptions options, DemoTimeline timeline, bool keep, CancellationToken cancellation)
    {
        var home = new ClusterHome(Directory.CreateTempSubdirectory("actordist-demo-").FullName);
        var (keepNodes, keepFolder) = (false, false);
        DemoReport report;
        try
        {
            report = await new DemoRun(options, home, timeline).RunAsync(cancellation);
            keepNodes = keep && home.Alive.Count > 0;
            keepFolder = keepNodes || report.Verdict != (options.Mutant is null ? Verdict.Held : Verdict.Violated);
        }
        finally
        {
            if (!keepNodes)
            {
                await new ClusterControl(home).KillAllAsync();
            }

            if (!keepFolder)
            {
                Directory.Delete(home.Folder, recursive: true);
            }
        }

        ShowWhatIsLeft(home);
        return report;
    }

    private static void ShowWhatIsLeft(ClusterHome home)
    {
        if (home.Alive.Count > 0)
        {
            var first = home.Alive[0].Spec;
            Console.Error.WriteLine(Installation.Current.Hint($"""
                The cluster is still running. Try:
                  ./scripts/cluster.sh --home {home.Folder} status
                  ./scripts/pbm {NodeSpec.Loopback}:{first.PbmPort} cluster show
                Stop it with:
                  ./scripts/cluster.sh --home {home.Folder} down
                """));
        }
        else if (Directory.Exists(home.Folder))
        {
            Console.Error.WriteLine($"Node logs and data were kept in {home.Folder}");
        }
    }

    private static Action<System.CommandLine.Parsing.OptionResult> Range(Option<int> option, int least, int most, string why) => result =>
    {
        var value = result.GetValueOrDefault<int>();
        if (value < least || value > most)
        {
            result.AddError($"{option.Name} must be {least} to {most}, {why}; it is {value}.");
        }
    };
}
