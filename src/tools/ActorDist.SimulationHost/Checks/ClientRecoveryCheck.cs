using ActorDist.Client;
using ActorDist.NodeVerification.Simulation.WholeNode;
using ActorDist.SimulationHost.Faults;

namespace ActorDist.SimulationHost.Checks;

/// <summary>
/// Every kind of call of the shipped client must succeed again while the node that it was using stays away, and after that node returns.
/// Each kind has its own client, which is given only that node, so no call can rely on another to find a working node.
/// </summary>
internal sealed class ClientRecoveryCheck(SimulatedNode node, FaultInjector faults)
{
    public const string Name = "client-recovery";

    private const string Key = "recovery";

    private static readonly string[] OtherFaults = ["power-loss", "kill", "cut"];
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(90);
    private static readonly TimeSpan AttemptTimeout = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    private static readonly Dictionary<string, Func<ClusterClient, CancellationToken, Task>> Calls = new(StringComparer.Ordinal)
    {
        ["Registers.Get"] = (client, stop) => client.Registers.GetAsync(Key, stop),
        ["Registers.Put"] = (client, stop) => client.Registers.PutAsync(Key, "1", stop),
        ["Registers.Replace"] = (client, stop) => client.Registers.ReplaceAsync(Key, "1"u8.ToArray(), version: 0, stop),
        ["Registers.Increment"] = (client, stop) => client.Registers.IncrementAsync(Key, 1, stop),
        ["Registers.Delete"] = (client, stop) => client.Registers.DeleteAsync(Key, stop),
        ["Registers.List"] = (client, stop) => client.Registers.ListAsync(Key, after: null, stop).CountAsync(stop).AsTask(),
        ["Registers.Watch"] = (client, stop) => client.Registers.WatchAsync(Key, after: null, stop).FirstAsync(stop).AsTask(),
        ["Transactions.Run"] = (client, stop) => client.Transactions.RunAsync(new Transaction { Then = [Step.Increment(Key)] }, stop),
        ["Quorum.Get"] = (client, stop) => client.Quorum.GetAsync(Key, Key, stop),
        ["Quorum.Put"] = (client, stop) => client.Quorum.PutAsync(Key, NewName(), "1"u8.ToArray(), seen: null, stop),
        ["Objects.Count"] = (client, stop) => client.Objects.CountAsync($"{Key}-counter", 1, Reach.Majority, stop),
        ["Objects.Sum"] = (client, stop) => client.Objects.SumAsync($"{Key}-counter", Reach.Majority, stop),
        ["Objects.Add"] = (client, stop) => client.Objects.AddAsync($"{Key}-set", "element", Reach.Majority, stop),
        ["Groups.Submit"] = (client, stop) => client.Groups.SubmitAsync(Key, $"{Key}/web", 1, stop),
        ["Events.Watch"] = (client, stop) => client.Events.WatchAsync(after: null, stop).FirstAsync(stop).AsTask(),
        ["Locks.Acquire"] = LockAsync,
        ["Work.Take"] = WorkAsync,
    };

    /// <summary>Returns the violation, or null.</summary>
    public async Task<string?> RunAsync()
    {
        // A pause is the hardest case, because the node still accepts connections.
        var other = OtherFaults[Random.Shared.Next(OtherFaults.Length)];
        return await CheckAsync("pause") ?? await CheckAsync(other);
    }

    private async Task<string?> CheckAsync(string kind)
    {
        var options = new ClientOptions(node.Spec.Http) { Timeout = AttemptTimeout, Patience = Patience };
        var clients = Calls.Keys.ToDictionary(call => call, _ => new ClusterClient(options), StringComparer.Ordinal);
        try
        {
            if (await CallAllAsync(clients, "in a healthy cluster") is { } unhealthy)
                return unhealthy;

            var fault = new ScheduledFault(kind, At: 0, For: 0, [node.Name]);
            string? problem = null;
            await faults.ApplyAsync(fault, async () => problem = await CallAllAsync(clients, $"during '{fault.Label}'"));
            await faults.HealAsync(CancellationToken.None);
            return problem ?? await CallAllAsync(clients, $"after '{fault.Label}'");
        }
        finally
        {
            foreach (var client in clients.Values)
                client.Dispose();
        }
    }

    private static async Task<string?> CallAllAsync(Dictionary<string, ClusterClient> clients, string when)
    {
        var problems = await Task.WhenAll(clients.Select(each => CallUntilDoneAsync(each.Key, each.Value, when)));
        return Array.Find(problems, problem => problem is not null);
    }

    private static async Task<string?> CallUntilDoneAsync(string call, ClusterClient client, string when)
    {
        using var deadline = new CancellationTokenSource(Deadline);
        var error = "It did not return.";
        while (!deadline.IsCancellationRequested)
        {
            try
            {
                await Calls[call](client, deadline.Token);
                return null;
            }
            catch (Exception e) when (e is NotDoneException or RefusedException)
            {
                error = e.Message;
                await Task.Delay(Pause, CancellationToken.None);
            }
            catch (OperationCanceledException) when (deadline.IsCancellationRequested)
            {
                break;
            }
        }

        return $"{Name}: {call} did not succeed for {Deadline.TotalSeconds:0} s {when}. {error}";
    }

    private static async Task LockAsync(ClusterClient client, CancellationToken stop)
    {
        var held = await client.Locks.AcquireAsync(Key, lease: null, stop);
        await held.DisposeAsync();
    }

    private static async Task WorkAsync(ClusterClient client, CancellationToken stop)
    {
        await client.Work.PutAsync(Key, "item", cancellation: stop);
        await using var item = await client.Work.TakeAsync(Key, lease: null, stop);
        await item.DoneAsync(stop);
    }

    private static string NewName() => Random.Shared.GetHexString(8);
}
