using System.Globalization;
using System.Text;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Transactions;
using ActorDist.Cluster.Transactions.Refs;
using ActorDist.Core.Recipes;
using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorDist.Coordination.Shop;

internal sealed class Commands(IServiceProvider services)
{
    private static readonly TimeSpan LongestLease = TimeSpan.FromHours(24);

    private readonly IRegisters _registers = services.GetRequiredService<IRegisters>();
    private readonly IRecipes _recipes = services.GetRequiredService<IRecipes>();
    private readonly ITransactions _transactions = services.GetRequiredService<ITransactions>();

    /// <summary>The answer starts with "error" if the command failed or its outcome is unknown.</summary>
    public async Task<string> AnswerAsync(string line)
    {
        try
        {
            return await RunAsync(line);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return $"error {e.GetType().Name}: {e.Message.ReplaceLineEndings(" ")}";
        }
    }

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    private static RegisterResult Done(RegisterResult result) =>
        result.IsOk ? result : throw new InvalidOperationException($"{result.Outcome}, {result.Status}: {result.Error}");

    private async Task<string> RunAsync(string line) => line.Split(' ') switch
    {
        ["ready"] => Text(CountMembers()),
        ["get", var name] => Encoding.UTF8.GetString(Done(await _registers.GetAsync(name)).Value.Span),
        ["put", var name, var value] => Text(Done(await _registers.PutAsync(name, Encoding.UTF8.GetBytes(value))).Version!.Value),
        ["increment", var name, var key] => Text(Done(await _registers.IncrementAsync(name, idempotencyKey: key)).Number),
        ["transfer", var name] => Text(await TransferAsync(name)),
        ["lock", var name] => await LockAsync(name),
        ["close", var session] => await CloseAsync(session),
        ["term"] => Text(await TermAsync()),
        _ => throw new FormatException($"'{line}' is not a command."),
    };

    private int CountMembers() => Akka.Cluster.Cluster.Get(services.GetRequiredService<ActorSystem>())
        .State.Members.Count(member => member.Status == MemberStatus.Up);

    /// <summary>Moves 1 from checking to savings, and returns the savings.</summary>
    private Task<long> TransferAsync(string name)
    {
        var checking = _transactions.Ref<long>("checking");
        var savings = _transactions.Ref<long>("savings");
        return _transactions.TransactAsync(
            async transaction =>
            {
                await transaction.AlterAsync(checking, balance => balance - 1);
                await transaction.AlterAsync(savings, balance => balance + 1);
                return await transaction.GetAsync(savings);
            },
            new TransactOptions { Name = name },
            CancellationToken.None);
    }

    /// <summary>Returns "SESSION TOKEN" or "busy". The session stays open, so that the lock outlives this process.</summary>
    private async Task<string> LockAsync(string name)
    {
        var session = await _recipes.StartAsync(LongestLease, "shop");
        var grant = await session.LockAsync(name, patience: TimeSpan.FromSeconds(1), CancellationToken.None);
        return grant is null ? "busy" : $"{session.Id} {Text(grant.Token)}";
    }

    private async Task<string> CloseAsync(string session)
    {
        var result = await _recipes.CloseAsync(SessionId.Parse(session));
        return result.IsOk ? "closed" : $"error {result}";
    }

    /// <summary>The fencing token of the singleton. The proxy keeps the question until the singleton has its lease.</summary>
    private Task<long> TermAsync() =>
        services.GetRequiredService<ActorRegistry>().Get<Billing>().Ask<long>("token", TimeSpan.FromSeconds(30));
}
