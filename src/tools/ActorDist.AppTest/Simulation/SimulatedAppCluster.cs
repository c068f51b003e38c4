using ActorDist.AppTest.Runs;
using ActorDist.Cluster.Faults.Links;
using ActorDist.Harness.Processes;
using ActorDist.Lab.AppChecks;
using ActorDist.Lab.Following;
using ActorDist.Simulation.Networking;
using ActorDist.Testbed;
using ActorDist.Testbed.Processes;
using ActorDist.Testbed.Simulation;
using Akka.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;
using Link = ActorDist.Cluster.Faults.Links.Link;

namespace ActorDist.AppTest.Simulation;

/// <summary>An application's nodes on simulated machines, with the settings that they would have as processes.</summary>
internal sealed class SimulatedAppCluster : IBreakableCluster
{
    private const string Database = "the database";
    private const int MaxStarts = 4;
    private const double DatabaseFailureRate = 0.3;

    private readonly SimulatedLauncher _launcher;
    private readonly TestedCluster _cluster;
    private readonly SimulatedDatabase _database;
    private readonly Dictionary<string, int> _starts = new(StringComparer.Ordinal);
    private long _affectedAtHeal;

    private SimulatedAppCluster(ClusterSpec spec, SimulatedLauncher launcher, TestedCluster cluster, SimulatedDatabase database)
    {
        Spec = spec;
        _launcher = launcher;
        _cluster = cluster;
        _database = database;
    }

    public ClusterSpec Spec { get; }

    public SimulatedTraces Traces => _launcher.Traces;

    public string FollowHeader => TraceKey.Header;

    /// <summary>The routes have been tried by the time this is asked, so an application with a journal has stored an event.</summary>
    public IReadOnlyList<string> Dependencies => _database.StoredEvents > 0 ? [Database] : [];

    private long Affected =>
        _database.FailedRequests + _cluster.Nodes.SelectMany(node => node.Seen).Sum(seen => seen.Dropped + seen.Delayed);

    /// <exception cref="TestEndedException">The nodes did not form a cluster.</exception>
    public static async Task<SimulatedAppCluster> StartAsync(ClusterSpec spec)
    {
        var database = SimulatedDatabase.InstallFor(SharedPlugins.Includes);
        var launcher = new SimulatedLauncher(spec);
        TestedCluster started;
        try
        {
            started = await SimulatedCluster.StartProgramsAsync(spec.Nodes.Count, launcher.ProgramOf);
        }
        catch (Exception e)
        {
            // The start rethrows whatever the application's own Main has thrown.
            throw CannotStart("A node did not start in the simulator.", $"{e.GetType().Name}: {e.Message}");
        }

        var cluster = new SimulatedAppCluster(spec, launcher, started, database);
        if (await new ClusterRecovery(cluster, CancellationToken.None).WaitAsync() is { } obstacle)
            throw CannotStart("The nodes did not form a cluster in the simulator.", $"{obstacle}.");
        return cluster;
    }

    public int RepeatedMessagesOf(IReadOnlyList<Attempt> attempts) => Traces.RepeatedMessagesOf(attempts);

    public Task KillAsync(string node) => _cluster.KillAsync(node);

    public async Task StopAsync(string node)
    {
        try
        {
            if (_cluster[node].IsThere)
                await _cluster.StopAsync(node);
        }
        catch (TimeoutException)
        {
            // A supervisor kills a process that ignores its request to stop.
            await _cluster.KillAsync(node);
        }
    }

    public Task PauseAsync(string node) => _cluster.PauseAsync(node);

    public Task ResumeAsync(string node) => _cluster.ResumeAsync(node);

    public async Task BreakAsync(IReadOnlyList<LinkFault> links)
    {
        foreach (var (link, rule) in links)
        {
            if (link.To is not Database)
                await _cluster.BreakAsync(ShapeOf(link, rule));
            else if (rule.IsCut)
                _database.Disconnected.Add(_cluster[link.From].Machine().Inner);
        }
    }

    public bool TryFailDatabaseRequests()
    {
        _database.FailureRate = DatabaseFailureRate;
        return true;
    }

    public async Task<string?> HealAsync()
    {
        await _cluster.HealAsync();
        _database.FailureRate = 0;
        _database.Disconnected.Clear();
        var affected = Affected - _affectedAtHeal;
        _affectedAtHeal = Affected;
        return affected > 0 ? $"{affected} packets or requests were held back, delayed or lost" : null;
    }

    public Task<bool> StartEndedAsync()
    {
        var ended = _cluster.Nodes.Where(node => node is { IsThere: false, Starting.IsCompleted: true }).ToList();
        foreach (var node in ended)
        {
            _starts[node.Name] = _starts.GetValueOrDefault(node.Name) + 1;
            if (_starts[node.Name] > MaxStarts)
                throw CannotStart($"{node} ends at each start.", node.Starting.Exception?.GetBaseException().Message ?? "See the log.");

            // A host may wait for its node to be Up. The next call sees whether this start has failed.
            _ = _cluster.RestartAsync(node, CancellationToken.None);
        }

        return Task.FromResult(ended.Count > 0);
    }

    public Task<MemberSight?> SightOfAsync(string node) => Task.FromResult(SightOf(_cluster[node]));

    public Task<IReadOnlyList<string>> ProblemsAsync() => _cluster.ProblemsAsync();

    private static FaultShape ShapeOf(Link link, LinkRule rule) =>
        rule.IsCut ? new FaultShape.Cut(link.From, link.To, OneWay: true) : new FaultShape.Slow(rule, link.From, link.To, OneWay: true);

    private static TestEndedException CannotStart(string reason, string cause)
    {
        var errors = Network.Machines.Where(machine => machine.LastError is not null)
            .Select(machine => $"{machine.Name}: {machine.LastError}");
        var refused = Network.UnknownPorts.Values.Select(call => $"{call} was refused. The simulator reaches no real server.");
        return new TestEndedException($"{reason} To test it on real processes, leave out --simulate.")
        {
            Details = [cause, .. errors, .. refused],
        };
    }

    private MemberSight? SightOf(TestedNode node)
    {
        if (!node.IsRunning || node.IsPaused)
            return null;

        _starts.Remove(node.Name);
        if (!Spec.App!.IsMember(NodeSpec.NumberOf(node.Name)))
            return new MemberSight([], []);
        if (ActorSystems.On(node.Machine().Inner) is not { } system || !system.TryGetExtension<AkkaCluster>(out var cluster))
            return null;

        _launcher.JoinIfSeedless(node, cluster);
        var state = cluster.State;
        var up = state.Members.Except(state.Unreachable).Where(member => member.Status == MemberStatus.Up);
        return new MemberSight([.. state.Members.Select(NameOf)], [.. up.Select(NameOf)]);
    }

    private string NameOf(Member member) =>
        Spec.Nodes.FirstOrDefault(node => node.Port == member.Address.Port)?.Name ?? $"{member.Address}";
}
