using System.Diagnostics;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Tracing;
using ActorDist.Management.Commands;
using Akka.Actor;

namespace ActorDist.Cluster.Events.Tracing;

/// <summary>One trace on all members. It is opened before the operation starts, so the operation takes its usual path.</summary>
internal sealed class ClusterTrace(ActorSystem system, TraceRecorder recorder) : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan UnreachableTimeout = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly string _id = $"{Guid.NewGuid():N}";
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(system);
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);
    private Akka.Cluster.Member[] _peers = [];
    private Akka.Cluster.Member[] _recording = [];

    private string Entry => NodeDirectory.NameOf(_cluster.SelfMember);

    /// <exception cref="CommandRefusedException">Too many traces are open.</exception>
    public async Task BeginAsync(IReadOnlyList<string> subjects, string request)
    {
        if (!recorder.Open(_id, subjects))
            throw new CommandRefusedException($"Nothing was done: {TraceRecorder.MaxTraces} traces are already running. Try again, or omit --trace");
        _recording = _peers = [.. _cluster.State.Members.Where(member => !member.Address.Equals(_cluster.SelfAddress))];
        foreach (var member in _peers.Append(_cluster.SelfMember))
            _names[member.Address.ToString()] = NodeDirectory.NameOf(member);
        await AskPeersAsync(new TraceSource.Open(_id, subjects));
        recorder.AddClientStep(_id, StepKind.Receive, request);
    }

    public void Replied(string outcome) => recorder.AddClientStep(_id, StepKind.Send, outcome);

    /// <summary>Replication continues after the reply, so this reads the nodes until no message is in flight, or until the timeout.</summary>
    public async Task<OperationTrace> CollectAsync(IReadOnlyList<string> subjects)
    {
        for (var (began, before) = (Stopwatch.GetTimestamp(), -1); ; await Task.Delay(Interval))
        {
            var steps = await AskPeersAsync(new TraceSource.Read(_id));
            steps[Entry] = TraceStep.WithNames(Entry, recorder.Read(_id)!, _names);
            var rows = new TraceAssembler(steps).Operation(subjects);
            var isInFlight = rows.Exists(row => row.Problem is not null && steps.ContainsKey(row.To!));
            var awaitsGossip = rows.Exists(row => row.Text.Split(' ')[0] is "apply" or "save")
                && steps.Keys.Except(rows.Where(row => row.Text is TraceRecorder.Fsync).Select(row => row.From), StringComparer.Ordinal).Any();
            if ((!isInFlight && !awaitsGossip && rows.Count == before) || Stopwatch.GetElapsedTime(began) > Timeout)
                return new OperationTrace(Entry, rows, [.. GapsIn(steps)]);
            before = rows.Count;
        }
    }

    public void Dispose()
    {
        recorder.Close(_id);
        foreach (var peer in _peers)
            SourceOn(peer).Tell(new TraceSource.Close(_id), ActorRefs.NoSender);
    }

    private IEnumerable<string> GapsIn(Dictionary<string, TraceStep[]> steps) =>
    [
        .. _peers.Except(_recording).Select(peer => $"No record from {NodeDirectory.NameOf(peer)}: it is unreachable or busy."),
        .. recorder.Replicas().Except(_names.Values, StringComparer.Ordinal)
            .Select(name => $"No record from {name}: it is a replica, but no longer a member of the cluster."),
        .. steps.Where(lane => lane.Value.Length >= TraceRecorder.MaxSteps)
            .Select(lane => $"The record of {lane.Key} ends after {TraceRecorder.MaxSteps} steps. Trace a key with less traffic."),
    ];

    /// <summary>
    /// Sends a request to the recording peers and returns their steps. A peer that does not answer is dropped from later requests.
    /// </summary>
    private async Task<Dictionary<string, TraceStep[]>> AskPeersAsync(object question)
    {
        var answers = await Task.WhenAll(_recording.Select(async peer =>
        {
            try
            {
                var timeout = _cluster.State.Unreachable.Contains(peer) ? UnreachableTimeout : Timeout;
                return (Peer: peer, (await SourceOn(peer).Ask<TraceSource.Steps>(question, timeout)).Items);
            }
            catch (AskTimeoutException)
            {
                return (Peer: peer, Items: null);
            }
        }));
        _recording = [.. answers.Where(answer => answer.Items is not null).Select(answer => answer.Peer)];
        var steps = new Dictionary<string, TraceStep[]>(StringComparer.Ordinal);
        foreach (var (peer, items) in answers.Where(answer => answer.Items is not null))
            steps[NodeDirectory.NameOf(peer)] = TraceStep.WithNames(NodeDirectory.NameOf(peer), items!, _names);
        return steps;
    }

    private ActorSelection SourceOn(Akka.Cluster.Member peer) => system.ActorSelection(new RootActorPath(peer.Address) / "user" / TraceSource.Name);
}
