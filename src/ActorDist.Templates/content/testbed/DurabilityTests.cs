using ActorDist.Faults;
using ActorDist.Testbed;
using ActorDist.Verification.Models;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Workloads.Sets;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;

namespace ClusterTests;

public sealed partial class DurabilityTests
{
    /// <summary>On Linux x64 or Arm64 this runs in virtual time, and a failing seed replays exactly. Elsewhere it runs once in real time.</summary>
    [SimulatedFact(Seeds = 2, RealTimeIfUnsupported = true)]
    public async Task Acknowledged_values_survive_a_partition_and_a_crash()
    {
        await using var cluster = await StartAsync(node => Props.Create(() => new Store(Path.Combine(node.Folder, "values"))));
        await CheckAsync(cluster);
    }

    /// <summary>
    /// Put your application's set-up here. It must listen on the node's port and call AddFaults. In a simulation, each start of a node
    /// gets new static fields. To run your unchanged Main instead, call SimulatedCluster.StartProgramsAsync.
    /// </summary>
    internal static Task<TestedCluster> StartAsync(Func<TestedNode, Props> store) =>
        SimulatedCluster.StartHostsAsync(3, (services, node) => services.AddAkka("app", akka => akka
            .AddHocon("akka.remote.retry-gate-closed-for = 200ms", HoconAddMode.Prepend)
            // If two nodes dial each other at once, Akka can leave one connection unread. Replies over it would be lost.
            .AddHocon("akka.remote.use-passive-connections = off", HoconAddMode.Prepend)
            // After this timeout, the first seed forms a new cluster, even if it is only cut off. Make it wait for the others' answers.
            .AddHocon($"akka.cluster.seed-node-timeout = {(node == node.Cluster.First ? "1d" : "1s")}", HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", node.Port)
            .WithClustering(new ClusterOptions { SeedNodes = [.. node.Cluster.Nodes.Select(seed => TestedNode.AddressOf("app", seed))] })
            .AddFaults()
            .WithActors((system, _) => system.ActorOf(store(node), "store"))));

    /// <summary>
    /// Writes unique values and reads them all at the end. Do not test durability with a counter: requests that timed out can arrive
    /// after a crash and refill the count, which hides the loss.
    /// </summary>
    internal static async Task CheckAsync(TestedCluster cluster)
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
        var history = cluster.Record<SetInput, ValueSequence>();
        var store = ((HostedNode)cluster["n1"]).System.ActorSelection($"{cluster["n3"].Address}/user/store");
        var next = 0L;

        // For longer runs, cluster.BreakAtRandomAsync draws faults from a seed.
        await WriteUntilAsync(() => history.Answered >= 20);
        await cluster.PartitionAsync("n3");
        await WriteUntilAsync(() => cluster.Lost > 0);
        await cluster.HealAsync();
        await WriteUntilAsync(() => history.Answered >= 40);

        var writing = WriteUntilAsync(() => !cluster["n3"].IsThere);
        await cluster.KillAsync("n3");
        await writing;

        await cluster.RecoverAsync(deadline.Token);
        while (!await history.TryAsync("store", SetInput.Read(), async () => ValueSequence.Of(await AskAsync<long[]>("read"))))
            await Task.Delay(100, deadline.Token);
        history.JudgeBy(operations => new SetFullJudge(mustBeImmediate: true).Judge(operations).Judgement).MustHold();

        async Task WriteUntilAsync(Func<bool> isDone)
        {
            while (!isDone())
            {
                deadline.Token.ThrowIfCancellationRequested();
                var value = next++;
                await history.TryAsync("store", SetInput.Add(value), async () =>
                {
                    await AskAsync<string>(value);
                    return ValueSequence.Empty;
                });
            }
        }

        Task<T> AskAsync<T>(object request) => store.Ask<T>(request, TimeSpan.FromSeconds(1), deadline.Token);
    }

    /// <summary>Saves each value before it replies. Keep the values in memory instead, and the test fails.</summary>
    private sealed class Store : ReceiveActor
    {
        public Store(string file)
        {
            Receive<long>(value =>
            {
                File.AppendAllLines(file, [$"{value}"]);
                Sender.Tell("saved");
            });
            Receive<string>(_ => Sender.Tell(File.Exists(file) ? File.ReadLines(file).Select(long.Parse).ToArray() : []));
        }
    }
}
