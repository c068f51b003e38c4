using System.Globalization;
using ActorDist.Cluster.Tracing;
using ActorDist.Node.Http.Bodies;

namespace ActorDist.Node.Capabilities.Playgrounds;

/// <summary>Three replicas whose network, crashes and timers a student controls. It is deterministic, and begins with a write at n1.</summary>
internal sealed class Playground
{
    private const int MaxMoves = 200, MaxWrites = 26, MaxSilentTicks = 100;

    private readonly PlaygroundNode[] _nodes;
    private readonly SortedDictionary<int, (int Row, PlaygroundNode To, object Envelope)> _inFlight = [];
    private readonly List<TraceRow> _rows = [];
    private int _time;
    private int _messages;
    private int _writes;

    private Playground(string protocol, int r, int w)
    {
        _nodes = Array.ConvertAll(PlaygroundNode.Members, PlaygroundNode (member) => protocol switch
        {
            "quorum" or "" => new QuorumNode(member, r, w),
            "consensus" => new ConsensusNode(member),
            _ => throw new FormatException($"protocol must be quorum or consensus; it is '{protocol}'."),
        });
        foreach (var node in _nodes)
            node.Start();
        Act("write", _nodes[0]);
    }

    /// <exception cref="FormatException">The protocol, r or w is invalid, or a move is impossible.</exception>
    public static PlaygroundBody Replay(string protocol, IReadOnlyList<string> moves, string r, string w)
    {
        if (moves.Count > MaxMoves)
            throw new FormatException($"moves has {moves.Count} entries, and the limit is {MaxMoves}. Go back or start again.");
        if (protocol is "consensus" && r.Length + w.Length > 0)
            throw new FormatException("r and w apply only to the quorum protocol. Consensus always needs a majority.");
        var playground = new Playground(protocol, SizeOf(nameof(r), r), SizeOf(nameof(w), w));
        return playground.View([.. moves.Select(playground.Play)]);
    }

    private static int SizeOf(string name, string text) => text switch
    {
        "1" => 1,
        "2" or "" => 2,
        "3" => 3,
        _ => throw new FormatException($"{name} must be 1, 2 or 3; it is '{text}'."),
    };

    private PlaygroundBody View(string[] history) => new(
        _nodes[0].Summarize(_nodes),
        [.. _nodes.Select(node => new PlaygroundNodeBody(node.Self.Name, node.IsUp, node.Disk, node.IsUp ? node.Memory : "lost", MovesOf(node)))],
        [.. _inFlight.Select(each => new InFlightBody(each.Key, _rows[each.Value.Row].From, each.Value.To.Self.Name, _rows[each.Value.Row].Text))],
        history,
        _rows);

    private string[] MovesOf(PlaygroundNode node) => !node.IsUp ? ["restart"]
        : [.. _writes < MaxWrites ? (string[])["write"] : [], "read", .. node.HasTimer ? (string[])["timer"] : [], "crash"];

    private string Play(string move) => move.Split('.') switch
    {
        [("deliver" or "drop" or "duplicate") and var verb, var number]
            when int.TryParse(number, CultureInfo.InvariantCulture, out var id) && _inFlight.ContainsKey(id) => Carry(verb, id),
        [var verb, var name] when Array.Find(_nodes, each => string.Equals(each.Self.Name, name, StringComparison.Ordinal)) is { } node
            && MovesOf(node).Contains(verb, StringComparer.Ordinal) => Act(verb, node),
        _ => throw new FormatException($"moves contains '{move}', which is not possible at that point."),
    };

    private string Carry(string verb, int id)
    {
        var (index, to, envelope) = _inFlight[id];
        var row = _rows[index];
        if (verb is "duplicate")
        {
            Send(row, to, envelope);
        }
        else
        {
            _inFlight.Remove(id);
            var arrives = verb is "deliver" && to.IsUp;
            _rows[index] = arrives ? row with { Received = ++_time } : row with { Problem = verb is "drop" ? "dropped" : $"{row.To} was down" };
            if (arrives)
                Step(to, () => to.Receive(envelope));
        }

        return $"{verb} {row.From} → {row.To}: {row.Text}";
    }

    private string Act(string verb, PlaygroundNode node)
    {
        var value = verb is "write" ? $"{(char)('A' + _writes++)}" : null;
        var text = value is null ? verb : $"write \"{value}\"";
        _rows.Add(verb is "write" or "read" ? Instant(TraceRecorder.Client, node.Self.Name, text) : new TraceRow(node.Self.Name, To: null, text, ++_time));
        node.IsUp = verb is not "crash";
        if (verb is "write" or "read")
            Step(node, () => node.Submit(value));
        else if (verb is "restart")
            Step(node, node.Start);

        // Some deadlines pass without a visible effect.
        for (var (ticks, rows) = (0, _rows.Count); verb is "timer" && node.HasTimer && _rows.Count == rows && ticks < MaxSilentTicks; ticks++)
            Step(node, node.Tick);
        return $"{node.Self.Name}: {text}";
    }

    private void Step(PlaygroundNode node, Action input)
    {
        var (name, disk) = (node.Self.Name, node.Disk);
        input();
        if (!string.Equals(node.Disk, disk, StringComparison.Ordinal))
            _rows.Add(new TraceRow(name, To: null, TraceRecorder.Fsync, ++_time));
        foreach (var (id, text, envelope) in node.TakeOutputs())
        {
            if (Array.Find(_nodes, each => each.Self.Id == id) is { } to)
                Send(new TraceRow(name, to.Self.Name, text, ++_time), to, envelope!);
            else
                _rows.Add(Instant(name, TraceRecorder.Client, text));
        }
    }

    private void Send(TraceRow row, PlaygroundNode to, object envelope)
    {
        _inFlight[++_messages] = (_rows.Count, to, envelope);
        _rows.Add(row);
    }

    private TraceRow Instant(string from, string to, string text) => new(from, to, text, ++_time) { Received = ++_time };
}
