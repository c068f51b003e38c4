extern alias agent;

using System.Diagnostics;
using System.Reflection;
using System.Text.Json;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Simulation;
using ActorDist.Testbed;
using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Simulation;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;
using agent::ActorDist.Agent;
using agent::ActorDist.Agent.AkkaBindings;
using agent::ActorDist.Agent.Tapping;
using AgentSettings = agent::ActorDist.Harness.Applications.AgentSettings;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorDist.AppTest.Simulation;

/// <summary>Gives a simulated node the arguments, variables and addresses that the launcher and its agent give a process.</summary>
internal sealed class SimulatedLauncher : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private readonly ClusterSpec _spec;
    private readonly Assembly _program;
    private readonly Dictionary<string, HostInterceptor> _interceptors = new(StringComparer.Ordinal);
    private readonly Dictionary<string, AgentSettings> _unjoined = new(StringComparer.Ordinal);

    /// <summary>Create it after the simulated database, and before any node starts.</summary>
    public SimulatedLauncher(ClusterSpec spec)
    {
        Traces = new SimulatedTraces(spec);
        MessageHooks.Install();
        LabHocon.Install();
        if (RewrittenAkka.IsLoaded)
            ActorSystems.Created += Traces.Attach;

        _spec = spec;
        _program = Assembly.Load(Path.GetFileNameWithoutExtension(spec.App!.Builds[0].Assembly));
        Directory.CreateDirectory(Path.Combine(Simulator.WorkingDirectory, AppSpec.SharedFolder));
        DiagnosticListener.AllListeners.Subscribe(this);
    }

    public SimulatedTraces Traces { get; }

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
        var endpoints = new KestrelEndpoints(self, settings.ChosenUrls);
        _interceptors[node.Name] = new HostInterceptor((akka, _) => Configure(akka), endpoints, Traces.PickerFor(node.Name));

        var program = new SimulatedProgram(_program, launch.Arguments) { ContentRoot = build.Content };
        foreach (var (name, value) in variables.Where(variable => variable.Key is not ("HOME" or "HOSTNAME" or "TMPDIR")))
            program.Environment[name] = value!;
        program.Environment[AgentSettings.HoconVariable] = Overrides(system: null, own: null);
        _unjoined[node.Name] = settings;
        return program;

        void Configure(AkkaConfigurationBuilder akka) =>
            akka.AddHocon(Overrides(HostedSystemName.Of(akka), akka.Configuration.GetOrElse(Config.Empty)), HoconAddMode.Prepend);

        string Overrides(string? system, Config? own) => $"{LabHocon.Marker} = on\n{NodeOverrides.Of(settings, self, system, own)}";
    }

    /// <summary>Without Akka.Hosting, the seeds' addresses are known only once the actor system has a name.</summary>
    public void JoinIfSeedless(TestedNode node, AkkaCluster cluster)
    {
        if (!_unjoined.Remove(node.Name, out var settings) || settings.OwnJoin || !cluster.Settings.SeedNodes.IsEmpty)
            return;

        var self = cluster.SelfAddress;
        cluster.JoinSeedNodes(settings.Seeds.Select(seed => Address.Parse($"{self.Protocol}://{self.System}@{seed}")));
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
