using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Idempotency;
using ActorDist.Core.Transactions;
using Akka.Actor;

namespace ActorDist.Cluster.Transactions.Palettes;

/// <summary>The <c>txn</c> palette, which runs transactions from the command line.</summary>
internal sealed class TransactionPalette(ITransactions transactions, IConsensus consensus) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>txn</c>.</summary>
    public static CommandPalette Definition { get; } = new("txn", "reads and writes several registers atomically",
    [
        new CommandDefinitionBuilder().WithName("run")
            .WithDescription("runs a transaction: "
                + "txn run -c \"stock > 0; state = open\" -t \"incr stock -1; put state sold\" -e \"get stock\" -i order-17")
            .WithArgument(b => b.WithName("compare")
                .WithDescription($"conditions: KEY OP VALUE; KEY version [OP] N; KEY exists; KEY absent. OP is {Comparisons.Symbols}")
                .WithSwitch("-c").WithSwitch("-C").WithSwitch("--compare"))
            .WithArgument(b => b.WithName("then")
                .WithDescription("steps if all conditions hold: get KEY; put KEY VALUE; incr KEY N; append KEY VALUE; delete KEY")
                .WithSwitch("-t").WithSwitch("-T").WithSwitch("--then"))
            .WithArgument(b => b.WithName("else").WithDescription("steps if a condition is false")
                .WithSwitch("-e").WithSwitch("-E").WithSwitch("--else"))
            .WithArgument(b => b.WithName("id").WithDescription($"the idempotency key: {IdempotencySettings.Promise}")
                .WithSwitch("-i").WithSwitch("-I").WithSwitch("--id").IsGeneratedKey())
            .WithArgument(b => b.WithName("isolation").WithDescription($"the isolation level: {string.Join(", ", IsolationLevels.Names)}")
                .WithSwitch("-l").WithSwitch("-L").WithSwitch("--isolation"))
            .WithArgument(b => b.WithName("read").WithDescription("earlier reads that must still be current: KEY version N; KEY absent")
                .WithSwitch("-r").WithSwitch("-R").WithSwitch("--read"))
            .WithArgument(b => b.WithName("clock-bound")
                .WithDescription("requests a commit timestamp, given the largest clock error, such as 20ms")
                .WithSwitch("-b").WithSwitch("-B").WithSwitch("--clock-bound"))
            .WithArgument(b => b.WithName("fail").WithDescription("exits with 1 if a condition is false; the --else steps still run")
                .WithSwitch("--fail").IsFlag())
            .Build(),
        new CommandDefinitionBuilder().WithName("show").WithDescription("shows the stored result of a transaction: txn show -i order-17")
            .WithArgument(b => b.WithName("name").WithDescription("its idempotency key")
                .WithSwitch("-i").WithSwitch("-I").WithSwitch("--id").IsMandatory(true))
            .Build(),
        new CommandDefinitionBuilder().WithName("locks").WithDescription("lists the transactions that have locked a register")
            .WithArgument(b => b.WithName("key").WithDescription("the register's name")
                .WithSwitch("-k").WithSwitch("-K").WithSwitch("--key").IsMandatory(true))
            .Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new TransactionCommands(transactions, consensus));
}
