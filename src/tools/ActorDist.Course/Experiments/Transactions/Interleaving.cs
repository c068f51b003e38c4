using System.Globalization;
using ActorDist.Client;
using ActorDist.Core.Transactions;
using ActorDist.Harness.Clients;
using ActorDist.Harness.Nemeses;
using ActorDist.Harness.Runs;
using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>Runs a few transactions step by step and records a textbook schedule, one column per transaction.</summary>
/// <param name="cluster">The nodes.</param>
/// <param name="prefix">The first part of the registers' names.</param>
/// <param name="level">The isolation level.</param>
internal sealed class Interleaving(ExperimentCluster cluster, string prefix, Isolation level)
{
    private readonly Lock _lock = new();
    private readonly List<(string Who, string What)> _steps = [];

    /// <summary>The isolation level of all transactions.</summary>
    public Isolation Level => level;

    /// <summary>Begins a transaction on a node.</summary>
    public OpenTransaction Begin(string name, string node) => new(this, name, Client(node));

    /// <summary>Returns a client whose requests are not recorded in the schedule.</summary>
    public NodeClient Client(string node) => cluster.Client(node);

    /// <summary>Adds the prefix to a register name.</summary>
    public string Register(string name) => $"{prefix}-{name}";

    /// <summary>Sets the initial values and clears the schedule.</summary>
    public async Task SetAsync(params (string Name, long Value)[] registers)
    {
        lock (_lock)
            _steps.Clear();
        await DoneAsync(new Transaction { Then = [.. registers.Select(each => Step.Put(Register(each.Name), Text(each.Value)))] });
        Say("", string.Join(", ", registers.Select(each => $"{each.Name} = {each.Value}")));
    }

    /// <summary>Reads the final values atomically.</summary>
    public async Task<long[]> EndAsync(params string[] names)
    {
        var values = (await DoneAsync(new Transaction { Then = [.. names.Select(name => Step.Get(Register(name)))] })).Steps
            .Select(Number).ToArray();
        Say("", string.Join(", ", names.Zip(values, (name, value) => $"{name} = {value}")));
        return values;
    }

    /// <summary>Polls a register until a task completes, and returns all values seen.</summary>
    public async Task<IReadOnlySet<long>> LookAsync(string node, string register, Isolation at, Task until)
    {
        var client = Client(node);
        var found = new SortedSet<long>();
        do
        {
            var reply = await client.TransactAsync(
                new Transaction { Then = [Step.Get(Register(register))], Isolation = at.Name() }, CancellationToken.None);
            if (reply.Outcome == OperationOutcome.Ok)
                found.Add(Number(reply.Steps[0]));
        }
        while (!until.IsCompleted);
        return found;
    }

    /// <summary>Records a transaction's step. An empty name puts it in the register state column.</summary>
    public void Say(string who, string what)
    {
        lock (_lock)
            _steps.Add((who, what));
    }

    /// <summary>Renders the schedule as a table.</summary>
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

    /// <summary>Parses a register's value. A missing register is 0.</summary>
    internal static long Number(StepAnswer found) => found.Value is { } value ? long.Parse(value.Text, CultureInfo.InvariantCulture) : 0;

    /// <summary>Sends a setup or final-read transaction at the strongest level, and throws if it fails.</summary>
    private async Task<TransactionReply> DoneAsync(Transaction ask)
    {
        var reply = await Client(cluster.Nodes[0].Name).TransactAsync(ask, CancellationToken.None);
        return reply.Outcome == OperationOutcome.Ok
            ? reply
            : throw new ClusterException($"a transaction on {cluster.Nodes[0].Name} did not succeed: {reply.Error}");
    }
}
