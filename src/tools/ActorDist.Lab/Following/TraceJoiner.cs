namespace ActorDist.Lab.Following;

/// <summary>Joins the nodes' records of a request: pairs each send with its arrival, and numbers them by Lamport's rules.</summary>
internal sealed class TraceJoiner
{
    private readonly Dictionary<string, NodeTrace> _records;
    private readonly List<Message> _messages = [];
    private readonly Dictionary<(string Node, int Id), Message> _byHop = [];

    private TraceJoiner(IReadOnlyList<NodeTrace> records)
    {
        _records = records.ToDictionary(record => record.Node, StringComparer.Ordinal);
        var hops = records.SelectMany(record => record.Hops.Select(hop => new Place(record.Node, hop))).ToList();
        var arrivals = hops.Where(each => each.Hop.FromNode is not null).ToLookup(each => (each.Hop.FromNode, each.Hop.Cause));
        var paired = new HashSet<Place>();
        foreach (var send in hops.Where(each => each.Hop.ToNode is not null))
        {
            // A selection with a wildcard arrives several times.
            var ends = arrivals[(send.Node, send.Hop.Id)].ToList();
            paired.UnionWith(ends);
            foreach (var end in ends.DefaultIfEmpty())
                Add(new Message(send, end));
        }

        foreach (var place in hops.Where(each => each.Hop.ToNode is null && !paired.Contains(each)))
            Add(new Message(place.Hop.FromNode is null ? place : null, place));
    }

    /// <param name="entry">The node that the client asked.</param>
    /// <param name="records">Those of the nodes that have answered, with or without hops.</param>
    public static RequestTrace Join(string entry, IReadOnlyList<NodeTrace> records)
    {
        var joiner = new TraceJoiner(records);
        var cut = records.Where(record => record.IsCut).Select(record =>
            $"The record of {record.Node} ends early: it keeps {NodeTrace.MaxHops} messages or {NodeTrace.MaxSeconds} s of a request.");
        return new RequestTrace(entry, joiner.Rows(), [.. cut]);
    }

    private void Add(Message message)
    {
        _messages.Add(message);
        if (message.End is { } end)
            _byHop.TryAdd((end.Node, end.Hop.Id), message);
        if (message.Start is { } start)
            _byHop.TryAdd((start.Node, start.Hop.Id), message);
    }

    private List<MessageStep> Rows()
    {
        Number();
        var ordered = _messages.OrderBy(each => each.Sent).ThenBy(each => each.From, StringComparer.Ordinal).ToList();
        var positions = ordered.Index().ToDictionary(each => each.Item, each => (int?)each.Index);
        var start = ordered.Select(each => each.First.Sent.Ticks).FirstOrDefault();
        return [.. ordered.Select(each => RowOf(each, start) with { Cause = CauseOf(each) is { } cause ? positions[cause] : null })];
    }

    private Message? CauseOf(Message message)
    {
        if (message.Start is not { } start)
            return null;

        // If a router passes a message on to a third node, one hop is the end of one message and the start of the next.
        var node = start.Hop.FromNode ?? start.Node;
        return _byHop.GetValueOrDefault((node, start.Hop.Cause));
    }

    /// <summary>Each node's own order always holds, and a receive waits for its send. Wall clocks only order concurrent steps.</summary>
    private void Number()
    {
        var lanes = _messages.SelectMany(message => message.Steps()).GroupBy(step => step.Node, StringComparer.Ordinal)
            .Select(lane => new Queue<Step>(lane.OrderBy(step => step.At.Step).ThenBy(step => step.Rank))).ToList();
        var clocks = new Dictionary<string, int>(StringComparer.Ordinal);
        while (lanes.Where(lane => lane.Count > 0).MinBy(lane => (lane.Peek().IsWaiting, lane.Peek().At.Ticks)) is { } next)
        {
            var step = next.Dequeue();
            var message = step.Message;
            if (message.Sent == 0)
                message.Sent = Tick(message.From, after: 0);
            if (step.IsReceive)
                message.Received = Tick(step.Node, message.Sent);
            else if (message.To is Hop.Client)
                message.Received = Tick(Hop.Client, message.Sent);
        }

        int Tick(string lane, int after) => clocks[lane] = Math.Max(clocks.GetValueOrDefault(lane), after) + 1;
    }

    private MessageStep RowOf(Message message, long start)
    {
        var last = message.Last;
        var problem = ProblemOf(message);
        var isLocal = string.Equals(message.From, message.To, StringComparison.Ordinal);

        // Akka's actors stop as soon as they have enough replies.
        var isRoutine = problem is null or Hop.DeadLetter;
        return new MessageStep(message.From, message.To, message.First.From, last.Message, last.To, message.Sent)
        {
            Received = message.Received,
            SentMs = MillisecondsOf(message.Start?.Hop.Sent),
            ReceivedMs = MillisecondsOf(message.Arrival),
            Stashed = last.Unstashed,
            IsAkkas = last.IsAkkas && isLocal && isRoutine,
            Problem = problem,
            Contents = message.First.Contents,
        };

        double? MillisecondsOf(Moment? at) => at is null ? null : Math.Round(TimeSpan.FromTicks(at.Ticks - start).TotalMilliseconds, 1);
    }

    private string? ProblemOf(Message message)
    {
        if (message.Last.Problem is { } problem)
            return problem;
        if (message.End is { } end)
            return end.Hop is { Received: null, ToNode: null } ? MessageStep.Waiting : null;
        if (message.To is Hop.Client)
            return null;
        return _records.GetValueOrDefault(message.To) is { IsCut: false } ? MessageStep.NotReceived : MessageStep.NoRecord;
    }

    private sealed record Place(string Node, Hop Hop);

    /// <summary>A hop may be received at the moment of its send. The rank orders those steps.</summary>
    private sealed record Step(Message Message, string Node, Moment At, bool IsReceive, int Rank)
    {
        public bool IsWaiting => IsReceive && Message is { Start: not null, Sent: 0 };
    }

    /// <summary>A message within a node starts and ends in the same hop. An end is null if no record has it.</summary>
    private sealed class Message(Place? start, Place? end)
    {
        public Place? Start => start;

        public Place? End => end;

        public Hop First => (start ?? end!).Hop;

        public Hop Last => (end ?? start!).Hop;

        public string From => start?.Node ?? end!.Hop.FromNode!;

        public string To => end?.Node ?? start!.Hop.ToNode!;

        /// <summary>A message from another node has arrived even if it still waits in a mailbox.</summary>
        public Moment? Arrival => end?.Hop.FromNode is null ? end?.Hop.Received : end.Hop.Received ?? end.Hop.Sent;

        public int Sent { get; set; }

        public int? Received { get; set; }

        public IEnumerable<Step> Steps()
        {
            if (start is not null)
                yield return new Step(this, start.Node, start.Hop.Sent, IsReceive: false, Rank: 1);
            if (Arrival is { } arrival)
                yield return new Step(this, end!.Node, arrival, IsReceive: true, Rank: ReferenceEquals(start, end) ? 2 : 0);
        }
    }
}
