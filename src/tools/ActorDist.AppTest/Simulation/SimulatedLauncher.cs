extern alias agent;

using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Simulation;
using ActorDist.Testbed;
using ActorDist.Testbed.Processes;
using Akka.Hosting;
using agent::ActorDist.Agent;
using agent::ActorDist.Agent.AkkaBindings;

namespace ActorDist.AppTest.Simulation;

/// <summary>Gives a simulated node the arguments, variables and addresses that the launcher and its agent give a process.</summary>
internal sealed class SimulatedLauncher : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private readonly ClusterSpec _spec;
    private readonly Assembly _program;
    private readonly Dictionary<string, HostInterceptor> _interceptors = new(StringComparer.Ordinal);

    public SimulatedLauncher(ClusterSpec spec)
    {
        _spec = spec;
        _program = Assembly.Load(Path.GetFileNameWithoutExtension(spec.App!.Builds[0].Assembly));
        Directory.CreateDirectory(Path.Combine(Simulator.WorkingDirectory, AppSpec.SharedFolder));
        DiagnosticListener.AllListeners.Subscribe(this);
    }

    public SimulatedProgram ProgramOf(HostedNode tested)
    {
        var node = _spec.Nodes.Single(each => string.Equals(each.Name, tested.Name, StringComparison.Ordinal));
        var build = _spec.App!.BuildOf(node.Number);
        var launch = new AppLaunch(Simulator.WorkingDirectory, _spec, node, build, SeedsOf(node, tested.Cluster));
        Directory.CreateDirectory(new AppFolders(Path.Combine(Simulator.WorkingDirectory, node.Name)).Data);

        var variables = new ProcessStartInfo().Environment;
        launch.SetVariables(variables);
        var settings = JsonSerializer.Deserialize<AgentSettings>(variables[AgentSettings.Variable]!)!;
        var self = new ClusterFile.Node(node.Name, node.Host, node.Port, node.HttpPort, node.PbmPort, node.AppPort!.Value);
        _interceptors[node.Name] = new HostInterceptor((akka, _) => Configure(akka), new KestrelEndpoints(self, settings.ChosenUrls));

        var program = new SimulatedProgram(_program, launch.Arguments) { ContentRoot = build.Content };
        foreach (var (name, value) in variables.Where(variable => variable.Key is not ("HOME" or "HOSTNAME" or "TMPDIR")))
            program.Environment[name] = value!;
        program.Environment[AgentSettings.HoconVariable] = HoconWith([]);
        return program;

        void Configure(AkkaConfigurationBuilder akka) =>
            akka.AddHocon(HoconWith(settings.Seeds.Select(seed => $"\"akka.tcp://{HostedSystemName.Of(akka)}@{seed}\"")), HoconAddMode.Prepend);

        string HoconWith(IEnumerable<string> seeds) => $$"""
            akka.remote.dot-netty.tcp { hostname = "127.0.0.1", public-hostname = "127.0.0.1", port = {{node.Port}}, public-port = {{node.Port}} }
            akka.cluster.seed-node-timeout = 1s
            akka.cluster.seed-nodes = [{{string.Join(", ", seeds)}}]
            {{settings.Hocon}}
            """;
    }

    /// <summary>All machines share .NET's listeners.</summary>
    public void OnNext(DiagnosticListener value)
    {
        if (value.Name is "Microsoft.Extensions.Hosting")
            value.Subscribe(this);
    }

    public void OnNext(KeyValuePair<string, object?> value) => _interceptors.GetValueOrDefault(Machine.Current.Name)?.OnNext(value);

    public void OnCompleted()
    {
    }

    public void OnError(Exception error) => throw error;

    /// <summary>As with processes, a node forms a cluster only if no other node runs.</summary>
    private IEnumerable<NodeSpec> SeedsOf(NodeSpec node, TestedCluster cluster) =>
        _spec.Nodes.Where(other => other != node && cluster[other.Name].IsThere).DefaultIfEmpty(node);
}
