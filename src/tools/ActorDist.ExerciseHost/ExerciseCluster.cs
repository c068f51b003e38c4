using System.Net.Http.Json;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Harness.Runs;
using ActorDist.Harness.Verdicts;
using ActorDist.Simulation;
using ActorDist.Simulation.Networking;
using ActorDist.Simulation.Running;
using ActorDist.Simulation.Scheduling;

namespace ActorDist.ExerciseHost;

/// <summary>Three simulated machines that run the student's Main, and the steps that happened to them. Nodes are numbered from 1.</summary>
internal sealed class ExerciseCluster(Assembly program)
{
    /// <summary>Longer than the example's 3 s for a majority, and shorter than the 9 s after which it downs an isolated node.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private const int HttpPorts = 7100;
    private const int AkkaPorts = 7200;

    private static readonly TimeSpan JoinTimeout = TimeSpan.FromMinutes(1);

    private readonly Dictionary<int, SimulatedMachine> _machines = [];
    private readonly HashSet<(string Observer, int Member)> _seenUp = [];
    private readonly ErrorWatch _errors = new();
    private readonly List<(int From, int To)> _cut = [];
    private int _roundStart;
    private double _roundBegan;

    public static int[] Nodes => [1, 2, 3];

    public List<RunEvent> Steps { get; } = [];

    public bool HasBlockedPackets => Links().Any(link => link.BlockedPackets > 0);

    private HttpClient Http => field ??= new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = Timeout };

    public void ReadLog(Machine machine, string line)
    {
        // Akka.Remote logs an exception for each connection that a fault breaks. Those are no errors of the student's.
        if (!line.Contains("associat", StringComparison.OrdinalIgnoreCase))
            _errors.Read(machine, line);
        foreach (var node in Nodes.Where(node => line.Contains($"Member {AkkaPorts + node} is Up", StringComparison.Ordinal)))
            _seenUp.Add((machine.Name, node));
    }

    /// <summary>Begins an independent part of the exercise. A counterexample shows only the last one.</summary>
    public void BeginRound()
    {
        _roundStart = Steps.Count;
        _roundBegan = Scheduler.Now.TotalSeconds;
    }

    public void Note(string who, string text)
    {
        Steps.Add(new RunEvent(Scheduler.Now.TotalSeconds, who, text));
        Console.WriteLine($"{who} {text}");
    }

    public IReadOnlyList<RunEvent> Counterexample()
    {
        var errors = _errors.Events.Where(error => error.Seconds >= _roundBegan).DistinctBy(error => error.Machine, StringComparer.Ordinal)
            .Select(error => new RunEvent(error.Seconds, error.Machine, error.Text));
        return [.. Steps.Skip(_roundStart).Concat(errors).OrderBy(step => step.Seconds)];
    }

    public Task StartAsync()
    {
        foreach (var node in Nodes)
        {
            _machines[node] = new SimulatedMachine($"n{node}");
            _machines[node].Start(new SimulatedProgram(program, $"{node}"));
        }

        return AwaitMembersAsync();
    }

    public void Kill(int node)
    {
        Note($"n{node}", "is killed");
        _machines[node].Inner.Kill();
    }

    public Task RestartAsync(int node)
    {
        Note($"n{node}", "restarts");
        _seenUp.RemoveWhere(seen => seen.Member == node || string.Equals(seen.Observer, $"n{node}", StringComparison.Ordinal));
        _machines[node].Restart();
        return AwaitMembersAsync();
    }

    /// <summary>Holds back all traffic between a node and the given others.</summary>
    public void Partition(int node, params int[] others)
    {
        Note("network", $"cuts n{node} off from {string.Join(" and ", others.Select(other => $"n{other}"))}");
        foreach (var (from, to) in others.SelectMany(other => new[] { (node, other), (other, node) }))
        {
            _cut.Add((from, to));
            Between(from, to).Block();
        }
    }

    public void Heal()
    {
        Note("network", "heals");
        _cut.ForEach(link => Between(link.From, link.To).Unblock());
        _cut.Clear();
    }

    /// <summary>Whether the node and at least one other, which are a majority, can exchange messages.</summary>
    public bool ReachesMajority(int node) => _cut.Count(link => link.From == node) < Nodes.Length - 1;

    public void SetLatency(TimeSpan latency)
    {
        foreach (var link in Links())
            link.Delay = latency;
    }

    /// <summary>Returns the reply, or null if the request failed or timed out. It may then still take effect.</summary>
    public async Task<JsonNode?> SendAsync(HttpMethod method, int node, string path, JsonNode? body = null)
    {
        using var request = new HttpRequestMessage(method, $"http://127.0.0.1:{HttpPorts + node}/{path}");
        request.Content = body is null ? null : JsonContent.Create(body);
        try
        {
            using var response = await Http.SendAsync(request);
            return response.IsSuccessStatusCode ? await response.Content.ReadFromJsonAsync<JsonNode>() : null;
        }
        catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
        {
            return null;
        }
        catch (JsonException e)
        {
            throw new ExerciseEndedException(Verdict.Unknown, $"The reply to {method} /{path} is not JSON: {e.Message}");
        }
    }

    private Link Between(int from, int to) => Network.Between(_machines[from].Inner, _machines[to].Inner);

    private IEnumerable<Link> Links() => Nodes.SelectMany(from => Nodes.Except([from]).Select(to => Between(from, to)));

    private async Task AwaitMembersAsync()
    {
        var deadline = Scheduler.Now + JoinTimeout;
        while (_seenUp.Count < Nodes.Length * Nodes.Length)
        {
            if (_machines.Values.FirstOrDefault(machine => !machine.IsRunning) is { } ended)
                throw new ExerciseEndedException(Verdict.Unknown, $"{ended} has exited. This workload is for examples/plain-akka.");
            if (Scheduler.Now > deadline)
            {
                throw new ExerciseEndedException(
                    Verdict.Unknown, "The nodes did not all log each other as Up within a minute, as the example's ClusterListener does.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100));
        }
    }
}
