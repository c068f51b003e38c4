using ActorDist.Cluster.Faults;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.Cluster.Tests.Faults;

/// <summary>A member in this process with fault injection on its links. Its actor /user/echo returns every message.</summary>
internal sealed class FaultyNode : IAsyncDisposable
{
    private const string Passive = "akka.remote.use-passive-connections";

    /// <summary>The setting that real nodes use, read from actordist.conf.</summary>
    private static readonly bool UsesPassive = ConfigurationFactory
        .ParseString(File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "../../../../hocon/actordist.conf"))).GetBoolean(Passive, @default: true);

    private readonly IHost _host;

    private FaultyNode(string name, NodeFaults faults, IHost host) => (Name, Faults, _host) = (name, faults, host);

    public string Name { get; }

    public NodeFaults Faults { get; }

    public ActorSystem System => _host.Services.GetRequiredService<ActorSystem>();

    public AkkaCluster Cluster => AkkaCluster.Get(System);

    /// <summary>The nodes that this one cannot reach, as its gossip has it.</summary>
    public string Unreachable => string.Join(' ', Cluster.State.Unreachable.Select(NodeDirectory.NameOf).Order(StringComparer.Ordinal));

    /// <summary>The members that are up.</summary>
    public int Up => Cluster.State.Members.Count(member => member.Status == MemberStatus.Up);

    /// <summary>Starts a member.</summary>
    /// <param name="name">The node's name.</param>
    /// <param name="seed">The member to join, or null to bootstrap.</param>
    /// <param name="port">The port, or 0 for a free one.</param>
    /// <param name="cancel">Cancels the start.</param>
    /// <param name="isEnabled">Whether to use the fault transport instead of Akka's own.</param>
    public static async Task<FaultyNode> StartAsync(
        string name, Address? seed, int port, CancellationToken cancel, bool isEnabled = true)
    {
        var directory = new NodeDirectory();
        var faults = new NodeFaults(name, directory, new FaultSettings(Enabled: true, 8 * 1024 * 1024, TimeSpan.FromSeconds(2)));
        var host = new HostBuilder().ConfigureServices(services => services.AddAkka("faulty", akka => akka
            .AddHocon($"{Passive} = {(UsesPassive ? "on" : "off")}", HoconAddMode.Prepend)
            .AddHocon("""
                akka.loglevel = OFF
                akka.stdout-loglevel = OFF
                akka.remote.retry-gate-closed-for = 200ms
                akka.cluster {
                  downing-provider-class = ""
                  gossip-interval = 200ms
                  leader-actions-interval = 200ms
                  unreachable-nodes-reaper-interval = 200ms
                  periodic-tasks-initial-delay = 100ms
                  failure-detector { heartbeat-interval = 200ms, expected-response-after = 200ms, acceptable-heartbeat-pause = 1s }
                }
                """, HoconAddMode.Prepend)
            .ConfigureLoggers(loggers => loggers.ClearLoggers())
            .WithRemoting("127.0.0.1", port)
            .WithClustering(new ClusterOptions { Roles = [NodeDirectory.RoleOf(name)] })
            .AddNodeDirectory(directory)
            .AddFaults(isEnabled ? faults : null)
            .WithActors((system, _) => system.ActorOf(Props.Create(() => new Echo()), "echo")))).Build();
        var node = new FaultyNode(name, faults, host);
        await host.StartAsync(cancel);
        var self = node.Cluster.SelfAddress;
        NodeDirectory.Announce(node.System, new NodeDescription(name, self.ToString(), "", "", "", "", 1));
        node.Cluster.Join(seed ?? self);
        return node;
    }

    /// <summary>Another node's echo actor, reached through this node's links.</summary>
    public ActorSelection EchoOf(FaultyNode other) => System.ActorSelection($"{other.Cluster.SelfAddress}/user/echo");

    /// <summary>Whether the other node echoes a message within one second.</summary>
    public async Task<bool> HearsEchoOfAsync(FaultyNode other)
    {
        try
        {
            await EchoOf(other).Ask<string>("hello", TimeSpan.FromSeconds(1));
            return true;
        }
        catch (AskTimeoutException)
        {
            return false;
        }
    }

    /// <summary>Stops the node without leaving the cluster, so the others see a crash.</summary>
    public async ValueTask DisposeAsync()
    {
        await _host.StopAsync();
        _host.Dispose();
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }
}
