using ActorDist.Cluster.Commands;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Registers.Receipts;
using ActorDist.Core.Transactions;
using Akka.Actor;

namespace ActorDist.Cluster.Transactions.Palettes;

/// <summary>The palette <c>txn</c>: several registers at once, from the command line.</summary>
/// <param name="transactions">The typed client.</param>
/// <param name="consensus">For who holds a register.</param>
public sealed class TransactionPalette(ITransactions transactions, IConsensus consensus) : CommandPaletteHandler(Definition)
{
    /// <summary>The commands of <c>txn</c>.</summary>
    public static CommandPalette Definition { get; } = new("txn", "transactions: several registers at once, all or nothing",
    [
        new CommandDefinitionBuilder().WithName("run")
            .WithDescription("compares, then does steps: txn run -c \"stock version 7; state = open\" -t \"incr stock -1; put state sold\" -e \"get stock\" -i order-17")
            .WithArgument(b => b.WithName("compare").WithDescription("KEY version N; KEY = VALUE; KEY exists; KEY absent").WithSwitch("-c").WithSwitch("-C").WithSwitch("--compare"))
            .WithArgument(b => b.WithName("then").WithDescription("steps where all hold: get KEY; put KEY VALUE; incr KEY N; append KEY VALUE; delete KEY")
                .WithSwitch("-t").WithSwitch("-T").WithSwitch("--then"))
            .WithArgument(b => b.WithName("else").WithDescription("steps where one does not").WithSwitch("-e").WithSwitch("-E").WithSwitch("--else"))
            .WithArgument(b => b.WithName("id").WithDescription($"a name for it: {ReceiptSettings.Promise}")
                .WithSwitch("-i").WithSwitch("-I").WithSwitch("--id"))
            .WithArgument(b => b.WithName("isolation").WithDescription($"what it may see of others: {string.Join(", ", IsolationLevels.Names)}")
                .WithSwitch("-l").WithSwitch("-L").WithSwitch("--isolation"))
            .WithArgument(b => b.WithName("read").WithDescription("what you read before and decided on: KEY version N; where that has changed nothing is done")
                .WithSwitch("-r").WithSwitch("-R").WithSwitch("--read"))
            .WithArgument(b => b.WithName("clock-bound").WithDescription("gives it a timestamp that follows real time, where clocks are wrong by at most so much, such as 20ms")
                .WithSwitch("-b").WithSwitch("-B").WithSwitch("--clock-bound"))
            .Build(),
        new CommandDefinitionBuilder().WithName("show").WithDescription("what a named transaction was answered: txn show -i order-17")
            .WithArgument(b => b.WithName("name").WithDescription("the name that it was run with").WithSwitch("-i").WithSwitch("-I").WithSwitch("--id").IsMandatory(true))
            .Build(),
        new CommandDefinitionBuilder().WithName("locks").WithDescription("which transactions hold a register")
            .WithArgument(b => b.WithName("key").WithDescription("the register's name").WithSwitch("-k").WithSwitch("-K").WithSwitch("--key").IsMandatory(true))
            .Build(),
    ]);

    /// <inheritdoc />
    public override Props HandlerProps => Props.Create(() => new TransactionCommands(transactions, consensus));
}
