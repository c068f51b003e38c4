using System.CommandLine;
using ActorDist.AppTest;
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
using ActorDist.Bench.Tables;
using ActorDist.Bench.Telemetry;
using ActorDist.Bench.Transactions;
using ActorDist.Course.Experiments;
using ActorDist.Course.KillMatrix;
using ActorDist.Course.Locks;
using ActorDist.Course.Maelstrom;
using ActorDist.Course.Tour;
using ActorDist.Lab;
using ActorDist.Lab.Checking;
using ActorDist.NodeVerification.Simulation;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Upgrades;

namespace ActorDist.Tools;

/// <summary>The command line <c>lab</c>, with the commands of all tools.</summary>
internal static class AllCommands
{
    private const string Footer = """
        Each experiment in `lab list` is also a command: `lab cap` means `lab run cap`.

        Examples:
          lab cluster up 5
          lab run stale-read
          lab soak --minutes 10
        """;

    public static Command Create()
    {
        var experiments = ExperimentCommand.Create().ToLookup(command => command.Name is "run" or "list");
        (string Title, Command[] Commands)[] groups =
        [
            ("Run a cluster", [.. LabCommand.ClusterCommands(NodeMutant.All.Select(mutant => mutant.Name)), StageCommand.Create()]),
            ("Run experiments", [.. experiments[true], .. RunFolderCommands.Create(), NemesesCommand.Create(), HoldLockCommand.Create()]),
            ("Test your own system", [TestCommand.Create(), NodeCommand.Create(), CheckHistoryCommand.Create()]),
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
        return LabCommand.Create(groups, unlisted: experiments[false], Footer);
    }
}
