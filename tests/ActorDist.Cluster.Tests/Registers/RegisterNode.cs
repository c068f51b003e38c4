using System.Runtime.CompilerServices;
using ActorDist.Cluster.Backups;
using ActorDist.Cluster.Clocks;
using ActorDist.Cluster.Events;
using ActorDist.Cluster.Lifecycle;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Monitoring;
using ActorDist.Cluster.Quorum;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using ActorDist.Cluster.Transactions;
using ActorDist.Core.Lifecycle;
using ActorDist.Core.StateMachines;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Registers;

/// <summary>One node with registers in this process, over a data directory of its own.</summary>
internal sealed class RegisterNode : IAsyncDisposable
{
    private readonly DataDirectory _directory;
    private readonly NodeStorage _storage;
    private readonly IHost _host;

    private RegisterNode(DataDirectory directory, NodeStorage storage, IHost host, Task<string> startsAgain) =>
        (_directory, _storage, _host, StartsAgain) = (directory, storage, host, startsAgain);

    public string Name => _directory.Identity.Name;

    /// <summary>Completes with the reason if the node asks for a restart in order to rejoin its cluster.</summary>
    public Task<string> StartsAgain { get; }

    /// <summary>The free space that the storage sees, or null for that of the real disk.</summary>
    public required StrongBox<long?> FreeBytes { get; init; }

    public NodeStorage Storage => _storage;

    public IRegisters Registers => Part<IRegisters>();

    public IConsensus Consensus => Part<IConsensus>();

    public ITransactions Transactions => Part<ITransactions>();

    public IRecipes Recipes => Part<IRecipes>();

    public IReplicas Replicas => Part<IReplicas>();

    /// <summary>Resolves one of the node's services.</summary>
    public T Part<T>()
        where T : notnull => _host.Services.GetRequiredService<T>();

    /// <summary>The quorum store, if the node was started with one.</summary>
    public IQuorum Quorum => Part<IQuorum>();

    public IQuorumReplicas QuorumReplicas => Part<IQuorumReplicas>();

    /// <summary>Whether the node's directory lists the other node.</summary>
    public bool Knows(string name) => Part<NodeDirectory>().Nodes
        .Any(node => string.Equals(node.Name, name, StringComparison.Ordinal));

    /// <summary>The retained events about a subject, in order.</summary>
    public IReadOnlyList<EventRow> EventsOf(string subject)
    {
        var log = _host.Services.GetRequiredService<NodeEventLog>();
        var events = new NodeEvent[EventSettings.Usual.Kept];
        var rows = new List<EventRow>();
        foreach (ref readonly var one in events.AsSpan(0, log.Read(after: 0, events)))
        {
            if (string.Equals(one.Subject, subject, StringComparison.Ordinal))
                rows.Add(EventRow.Of(one));
        }

        return rows;
    }

    public Address Address { get; private set; } = Address.AllSystems;

    private ActorSystem System => Part<ActorSystem>();

    public static async Task<RegisterNode> StartAsync(
        string name, string data, RegisterSettings settings, IEnumerable<IStateMachine> machines, QuorumSettings? quorum, Action<IServiceCollection>? more, Address? seed,
        CancellationToken cancel)
    {
        var directory = DataDirectory.Open(data, name);
        var freeBytes = new StrongBox<long?>();
        var options = new NodeStorageOptions { FreeBytesOf = disk => freeBytes.Value ?? disk.AvailableFreeSpace };
        var storage = NodeStorage.Open(directory.StoragePath, options, _ => { });
        var startsAgain = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        var builder = new HostBuilder()
            .ConfigureServices(services => more?.Invoke(services))
            .ConfigureServices(services => AddQuorum(services, new StallingStorage(storage), directory, quorum, startsAgain)
            .AddSingleton<NodeDirectory>()
            .AddEvents(directory.Identity, EventSettings.Usual)
            .AddRegisters(
                storage, directory, settings, machines, e =>
                {
                    if (e is not StartAgainException)
                        Environment.FailFast(e.Message, e);
                    startsAgain.SetResult(e.Message);
                })
            .AddSingleton(new NodeClock())
            .AddTransactions()
            .AddRecipes(directory.Identity, RecipeSettings.Default with { SweepInterval = TimeSpan.FromMilliseconds(100) })
            .AddAkka("registers", (akka, provider) => akka
            .AddHocon("""
                akka.loglevel = OFF
                akka.stdout-loglevel = OFF
                akka.cluster.run-coordinated-shutdown-when-down = off
                akka.remote.retry-gate-closed-for = 500ms
                akka.remote.dot-netty.tcp { maximum-frame-size = 1 MiB, send-buffer-size = 2 MiB, receive-buffer-size = 2 MiB }
                akka.cluster.gossip-interval = 200ms
                akka.cluster.leader-actions-interval = 200ms
                akka.cluster.periodic-tasks-initial-delay = 100ms
                """, HoconAddMode.Prepend)
            .ConfigureLoggers(loggers => loggers.ClearLoggers())
            .WithRemoting("127.0.0.1", 0)
            .WithClustering(new ClusterOptions { Roles = [NodeDirectory.RoleOf(name)] })
            .AddHocon(TestProfile.NoResolver, HoconAddMode.Prepend)
            .AddNodeDirectory(provider.GetRequiredService<NodeDirectory>())
            .AddRegisters(seed is null)
            .AddLifecycle(new LifecycleOptions([]) { IsEmbedded = true }, search: null)
            .AddRecipes()
            .AddBackups()
            .StartQuorum(quorum is not null)));
        var node = new RegisterNode(directory, storage, builder.Build(), startsAgain.Task) { FreeBytes = freeBytes };
        await node._host.StartAsync(cancel);
        node.Address = AkkaCluster.Get(node.System).SelfAddress;
        await AkkaCluster.Get(node.System).JoinAsync(seed ?? node.Address, cancel);
        NodeDirectory.Announce(node.System, new NodeDescription(
            name, node.Address.ToString(), "", "", "", directory.Identity.DiskId.ToString(), (ulong)directory.Identity.Incarnation)
        {
            RegisterFormat = RegisterState.NewestFormat,
            Stream = node._host.Services.ReplicaStreamEndPoint()?.ToString() ?? "",
        });
        await Eventually.HoldsAsync(() => node.Knows(name), $"{name} is in its own directory");
        return node;
    }

    /// <summary>Delivers the announcement that the other node sends to the members of its cluster.</summary>
    public void Hear(RegisterNode other) => System.ActorSelection($"/user/{NodeDirectory.Keeper.Name}").Tell(
        other.Part<NodeDirectory>().Nodes.First(node => string.Equals(node.Name, other.Name, StringComparison.Ordinal)));

    /// <summary>Aborts the actor system, as a crash would. The node does not leave, and stays an unreachable member.</summary>
    public void Crash() => ((ExtendedActorSystem)System).Abort();

    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
        _storage.Dispose();
        _directory.Dispose();
    }

    private static IServiceCollection AddQuorum(
        IServiceCollection services, StallingStorage storage, DataDirectory directory, QuorumSettings? quorum, TaskCompletionSource<string> startsAgain) => quorum is null
        ? services
        : services.AddSingleton(storage).AddQuorum(storage, directory, quorum, new NodeClock(), e =>
            {
                if (e is not ActorKilledException)
                    Environment.FailFast(e.Message, e);
                startsAgain.SetResult(e.Message);
            });
}

/// <summary>Starts the optional services of a node.</summary>
file static class OptionalParts
{
    public static AkkaConfigurationBuilder StartQuorum(this AkkaConfigurationBuilder builder, bool hasQuorum) =>
        hasQuorum ? builder.AddQuorum() : builder;
}
