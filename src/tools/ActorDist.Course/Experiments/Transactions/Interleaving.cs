using System.Globalization;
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
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private readonly Lock _lock = new();
    private readonly List<(string Who, string What)> _steps = [];

    /// <summary>The isolation level of all transactions.</summary>
    public Isolation Level => level;

    /// <summary>Begins a transaction on a node.</summary>
    public OpenTransaction Begin(string name, string node) => new(this, name, Door(node));

    /// <summary>Returns a client whose requests are not recorded in the schedule.</summary>
    public TransactionHttpClient Door(string node) => new(cluster.Node(node).Spec.Http, Patience);

    /// <summary>Adds the prefix to a register name.</summary>
    public string Register(string name) => $"{prefix}-{name}";

    /// <summary>Sets the initial values and clears the schedule.</summary>
    public async Task SetAsync(params (string Name, long Value)[] registers)
    {
        lock (_lock)
            _steps.Clear();
        await DoneAsync(new TransactionAsk([.. registers.Select(each => AskedStep.Write(Register(each.Name), Text(each.Value)))]));
        Say("", string.Join(", ", registers.Select(each => $"{each.Name} = {each.Value}")));
    }

    /// <summary>Reads the final values atomically.</summary>
    public async Task<long[]> EndAsync(params string[] names)
    {
        var values = (await DoneAsync(new TransactionAsk([.. names.Select(name => AskedStep.Read(Register(name)))]))).Responses
            .Select(Number).ToArray();
        Say("", string.Join(", ", names.Zip(values, (name, value) => $"{name} = {value}")));
        return values;
    }

    /// <summary>Polls a register until a task completes, and returns all values seen.</summary>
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
    internal static long Number(FoundRegister found) => found.Exists ? long.Parse(found.Value!, CultureInfo.InvariantCulture) : 0;

    /// <summary>Sends a setup or final-read transaction at the strongest level, and throws if it fails.</summary>
    private async Task<TransactionReply> DoneAsync(TransactionAsk ask)
    {
        var reply = await Door(cluster.Nodes[0].Name).SendAsync(ask, CancellationToken.None);
        return reply.Outcome == OperationOutcome.Ok
            ? reply
            : throw new ClusterException($"a transaction on {cluster.Nodes[0].Name} did not succeed: {reply.Error}");
    }
}
