using System.CommandLine;
using System.CommandLine.Help;
using ActorDist.Bench.Autoscale;
using ActorDist.Bench.Autoscale.Scaling;
using ActorDist.Bench.Checkers;
using ActorDist.Bench.Crdts;
using ActorDist.Bench.Curves;
using ActorDist.Bench.Failover;
using ActorDist.Bench.MaintenanceCost;
using ActorDist.Bench.Quorum;
using ActorDist.Bench.Recipes;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Starts;
using ActorDist.Bench.Telemetry;
using ActorDist.Bench.Transactions;
using ActorDist.Harness.Processes;
using ActorDist.Lab.Benchmarks;
using ActorDist.Lab.Checking;
using ActorDist.Lab.Cloud;
using ActorDist.Lab.Cloud.Servers;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Experiments;
using ActorDist.Lab.KillMatrix;
using ActorDist.Lab.Launcher;
using ActorDist.Lab.LocalDashboard;
using ActorDist.Lab.Maelstrom;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Recipes;
using ActorDist.Lab.Reports;
using ActorDist.Lab.Simulation;
using ActorDist.Lab.Soak;
using ActorDist.Lab.Stage;
using ActorDist.Lab.Upgrades;

namespace ActorDist.Lab;

/// <summary>The command line <c>lab</c>.</summary>
internal static class LabCommand
{
    /// <summary>Serializes edits to the help texts, which concurrent callers share because some options are static.</summary>
    private static readonly Lock SharedOptions = new();

    /// <summary>Builds the root command with all subcommands.</summary>
    public static RootCommand Create()
    {
        var experiments = ExperimentCommand.Create().ToLookup(command => command.Name is "run" or "list");
        (string Title, Command[] Commands)[] groups =
        [
            ("Run a cluster",
                [
                    DemoCommand.Create(NodeMutant.All.Select(mutant => mutant.Name)), StageCommand.Create(), ClusterWithDashboard(),
                    CloudCommand.Create(), WebServerCommand.Create(),
                ]),
            ("Run experiments", [.. experiments[true], .. RunFolderCommands.Create(), NemesesCommand.Create(), HoldLockCommand.Create()]),
            ("Test your own system", [NodeCommand.Create(), CheckHistoryCommand.Create()]),
            ("Test ActorDist", [SoakCommand.Create(), SimulateCommand.Create(), KillMatrixCommand.Create(), UpgradeCommand.Create()]),
            ("Benchmarks",
            [
                BenchmarkTablesCommand.Create(),
                BenchRegistersCommand.Create(),
                BenchFailoverCommand.Create(),
                BenchRecipesCommand.Create(),
                BenchQuorumCommand.Create(),
                BenchAutoscaleCommand.Create(),
                BenchScalingCommand.Create(),
                BenchTransactionsCommand.Create(),
                BenchCurvesCommand.Create(),
                BenchStartCommand.Create(),
                BenchMaintenanceCommand.Create(),
                BenchRepairCommand.Create(),
                BenchCheckerCommand.Create(),
                BenchTelemetryCommand.Create(),
                .. BenchCrdtCommand.Create(),
            ]),
        ];
        var root = new RootCommand("Starts ActorDist clusters, injects faults and checks the results.");
        foreach (var command in groups.SelectMany(group => group.Commands).Concat(experiments[false]))
            root.Add(command);
        root.Options.OfType<HelpOption>().Single().Action = new LabHelp(groups);
        lock (SharedOptions)
        {
            LongChoices.MoveToDescriptions(root);
            AdaptHints(root, Installation.Current);
        }

        return root;
    }

    /// <summary>Makes the examples in the help name commands that the user has.</summary>
    internal static void AdaptHints(Symbol symbol, Installation installation)
    {
        if (symbol.Description is { } description)
            symbol.Description = installation.Hint(description);
        foreach (var child in (symbol as Command)?.Children ?? [])
            AdaptHints(child, installation);
    }

    private static Command ClusterWithDashboard()
    {
        var cluster = ClusterCommand.Create();
        cluster.Add(DashboardCommand.Create());
        return cluster;
    }
}
