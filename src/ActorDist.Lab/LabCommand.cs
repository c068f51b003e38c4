using System.CommandLine;
using ActorDist.Bench.Autoscale;
using ActorDist.Bench.Crdts;
using ActorDist.Bench.Curves;
using ActorDist.Bench.Judges;
using ActorDist.Bench.Quorum;
using ActorDist.Bench.Recipes;
using ActorDist.Bench.Registers;
using ActorDist.Bench.Starts;
using ActorDist.Bench.Takeover;
using ActorDist.Bench.Telemetry;
using ActorDist.Bench.Transactions;
using ActorDist.Bench.Upkeep;
using ActorDist.Lab.Cloud;
using ActorDist.Lab.Demo;
using ActorDist.Lab.Experiments;
using ActorDist.Lab.Judging;
using ActorDist.Lab.KillMatrix;
using ActorDist.Lab.Maelstrom;
using ActorDist.Lab.Nemeses;
using ActorDist.Lab.Processes;
using ActorDist.Lab.Recipes;
using ActorDist.Lab.Runs;
using ActorDist.Lab.Simulation;
using ActorDist.Lab.Soak;
using ActorDist.Lab.Stage;
using ActorDist.Lab.Upgrades;

namespace ActorDist.Lab;

/// <summary>The command line <c>lab</c>.</summary>
public static class LabCommand
{
    /// <summary>The command with everything that it can do.</summary>
    public static RootCommand Create()
    {
        var root = new RootCommand("ActorDist's laboratory: starts clusters, breaks them and judges what happened.")
        {
            ClusterCommand.Create(),
            CloudCommand.Create(),
            DemoCommand.Create(),
            StageCommand.Create(),
            BenchRegistersCommand.Create(),
            BenchTakeoverCommand.Create(),
            BenchRecipesCommand.Create(),
            BenchQuorumCommand.Create(),
            BenchAutoscaleCommand.Create(),
            BenchTransactionsCommand.Create(),
            BenchCurvesCommand.Create(),
            BenchStartCommand.Create(),
            BenchUpkeepCommand.Create(),
            BenchJudgeCommand.Create(),
            BenchTelemetryCommand.Create(),
            HoldLockCommand.Create(),
            NodeCommand.Create(),
            SoakCommand.Create(),
            UpgradeCommand.Create(),
            NemesesCommand.Create(),
            SimulateCommand.Create(),
            KillMatrixCommand.Create(),
            JudgeCommand.Create(),
        };
        foreach (var command in ExperimentCommand.Create().Concat(RunFolderCommands.Create()).Concat(BenchCrdtCommand.Create()))
            root.Add(command);
        LongChoices.MoveToDescriptions(root);
        return root;
    }
}
