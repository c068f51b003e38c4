using System.Globalization;
using ActorDist.Core.Transactions;
using ActorDist.Lab.Runs;
using ActorDist.Testbed.Clients;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Lab.Experiments.Transactions;

/// <summary>The steps of a few transactions in the order in which they are made, as textbooks draw them: a column a transaction.</summary>
/// <param name="cluster">The nodes.</param>
/// <param name="prefix">The first part of the registers' names.</param>
/// <param name="level">What the transactions may see of each other.</param>
internal sealed class Interleaving(ExperimentCluster cluster, string prefix, Isolation level)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private readonly Lock _lock = new();
    private readonly List<(string Who, string What)> _steps = [];

    /// <summary>The level of all of them.</summary>
    public Isolation Level => level;

    /// <summary>Begins a transaction of a client of a node.</summary>
    public OpenTransaction Begin(string name, string node) => new(this, name, Door(node));

    /// <summary>The node's door for whoever is not part of the drawing.</summary>
    public TransactionHttpClient Door(string node) => new(cluster.Node(node).Spec.Http, Patience);

    /// <summary>The whole name of a register.</summary>
    public string Register(string name) => $"{prefix}-{name}";

    /// <summary>Sets registers, before anything begins.</summary>
    public async Task SetAsync(params (string Name, long Value)[] registers)
    {
        lock (_lock)
            _steps.Clear();
        await DoneAsync(new TransactionAsk([.. registers.Select(each => AskedStep.Write(Register(each.Name), Text(each.Value)))]));
        Say("", string.Join(", ", registers.Select(each => $"{each.Name} = {each.Value}")));
    }

    /// <summary>Reads registers when everybody has ended, all at one moment.</summary>
    public async Task<long[]> EndAsync(params string[] names)
    {
        var values = (await DoneAsync(new TransactionAsk([.. names.Select(name => AskedStep.Read(Register(name)))]))).Responses
            .Select(Number).ToArray();
        Say("", string.Join(", ", names.Zip(values, (name, value) => $"{name} = {value}")));
        return values;
    }

    /// <summary>What a client of a node finds in a register, again and again, while something else is done.</summary>
    public async Task<IReadOnlySet<long>> LookAsync(string node, string register, Isolation at, Task until)
    {
        var (door, found) = (Door(node), new SortedSet<long>());
        do
        {
            var reply = await door.SendAsync(new TransactionAsk(AskedStep.Read(Register(register))).At(at), CancellationToken.None);
            if (reply.Outcome == OperationOutcome.Ok)
                found.Add(Number(reply.Responses[0]));
        }
        while (!until.IsCompleted);
        return found;
    }

    /// <summary>A transaction did something; nobody in particular where it has no name.</summary>
    public void Say(string who, string what)
    {
        lock (_lock)
            _steps.Add((who, what));
    }

    /// <summary>The drawing.</summary>
    public RunTable Draw(string title)
    {
        var transactions = _steps.Select(step => step.Who).Where(who => who.Length > 0).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal).ToArray();
        return new RunTable(
            title,
            ["", "registers", .. transactions],
            [.. _steps.Select((step, number) => (string[])
                [$"{number + 1}", step.Who.Length == 0 ? step.What : "", .. transactions.Select(who => string.Equals(who, step.Who, StringComparison.Ordinal) ? step.What : "")])]);
    }

    internal static string Text(long value) => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>The number in a register, 0 where there is none.</summary>
    internal static long Number(FoundRegister found) => found.Exists ? long.Parse(found.Value!, CultureInfo.InvariantCulture) : 0;

    /// <summary>What prepares and what looks at the end must be done, at the strongest level.</summary>
    private async Task<TransactionReply> DoneAsync(TransactionAsk ask)
    {
        var reply = await Door(cluster.Nodes[0].Name).SendAsync(ask, CancellationToken.None);
        return reply.Outcome == OperationOutcome.Ok
            ? reply
            : throw new ClusterException($"a transaction on {cluster.Nodes[0].Name} did not succeed: {reply.Error}");
    }
}
