namespace ActorDist.Cluster.Tracing;

/// <summary>
/// Joins the nodes' steps into one trace: pairs sends with receives, removes other operations, and numbers the rest by Lamport's rules.
/// Wall clocks only order concurrent steps, so a wrong clock cannot put an effect before its cause.
/// </summary>
internal sealed class TraceAssembler
{
    private const string UnknownOwner = "shard owner";
    private readonly Dictionary<string, Event[]> _lanes;

    /// <param name="steps">Each node's steps in its own order, with node names as peers.</param>
    public TraceAssembler(IReadOnlyDictionary<string, TraceStep[]> steps)
    {
        _lanes = steps.ToDictionary(lane => lane.Key, lane => lane.Value.Select(step => new Event(lane.Key, step)).ToArray(), StringComparer.Ordinal);
        foreach (var receive in _lanes.Values.SelectMany(lane => lane).Where(each => each.Step.Kind == StepKind.Receive))
            Pair(receive);
    }

    /// <summary>Selects the client's operation: the exchanges that a node started while it was handling that request.</summary>
    public List<TraceRow> Operation(IReadOnlyList<string> subjects)
    {
        var order = CausalOrder();
        var (afterRequest, starts) = (AfterRequest(order), Starts(order).ToHashSet());
        var (own, working) = (new HashSet<string>(StringComparer.Ordinal), new HashSet<(string Node, string Exchange)>());

        // The owner of a request records it after its reply, in a register that has the request's name.
        var owners = new HashSet<(string Node, string Name)>();
        foreach (var each in order)
        {
            var (kind, message, peer, _, _, _) = each.Step;
            var name = message.Subject.Split('/', 2)[^1];
            var isWorking = kind == StepKind.Send ? working.Any(job => Same(job.Node, each.Node)) : !_lanes.ContainsKey(peer);
            var isRecording = kind == StepKind.Send && message.Type is "accept" && owners.Contains((each.Node, name));
            if (starts.Contains(each) && (isWorking || isRecording) && IsCovered(each))
                own.Add(each.Exchange);
            if (!each.IsClients && !own.Contains(each.Exchange))
                continue;

            if (kind == StepKind.Receive && message.Type is "submit")
                owners.Add((each.Node, name));

            // Track which nodes are working on the operation: from receiving it until they reply or hand it to the shard's owner.
            if (kind == StepKind.Receive && (each.IsClients || message.Type is "forward" or "submit"))
                working.Add((each.Node, each.Exchange));
            else if (kind == StepKind.Send)
                working.Remove((each.Node, message.Type is "submit" ? "" : each.Exchange));
        }

        return Number([.. Select(order, starts.Where(first => own.Contains(first.Exchange)), IsCovered)]);

        bool IsCovered(Event each) => afterRequest.Contains(each) && TraceRecorder.Covers(subjects, each.Step.Message.Subject);
    }

    /// <summary>Selects the first few of the given exchanges for one key, preferring a key with a failed message.</summary>
    public List<TraceRow> Sample(IReadOnlySet<string> exchanges, int count)
    {
        var order = CausalOrder();
        var starts = Starts(order).Where(first => first.Step is { Kind: StepKind.Send, Message.ExpectsReply: true } && exchanges.Contains(first.Exchange))
            .GroupBy(first => first.Step.Message.Subject, StringComparer.Ordinal).MaxBy(key => key.Take(count).Any(first => ProblemOf(first) is not null));
        return starts is null ? []
            : Number([.. Select(order, starts.Take(count), each => each.Step.Message.Text is TraceRecorder.Fsync && Same(each.Step.Message.Subject, starts.Key))]);
    }

    private List<TraceRow> Number(List<Event> events)
    {
        var (clocks, start) = (new Dictionary<string, int>(StringComparer.Ordinal), events.FirstOrDefault()?.Step.Ticks ?? 0);
        var (rows, sent) = (new Dictionary<Event, TraceRow>(), new HashSet<(string From, string To, TracedMessage Message)>());
        foreach (var each in events)
        {
            var ((kind, message, peer, _, _, ticks), node) = (each.Step, each.Node);
            var ms = Math.Round(TimeSpan.FromTicks(ticks - start).TotalMilliseconds, 1);
            if (kind == StepKind.Receive)
            {
                // Create the row from the receive if no send was recorded, as for the client, Akka's gossip and unreachable nodes.
                var send = each.Partner ?? each;
                var row = rows.GetValueOrDefault(send) ?? new TraceRow(peer, node, message.Text, Tick(peer)) { Key = message.Subject };
                rows[send] = row with { To = node, Received = Tick(node, row.Sent), ReceivedMs = ms };
            }
            else
            {
                var (to, time) = (kind == StepKind.Note ? null : peer.Length == 0 ? UnknownOwner : peer, Tick(node));
                var isResend = message.ExpectsReply && !sent.Add((node, peer, message));
                rows[each] = new TraceRow(node, to, isResend ? $"{message.Text} (resent)" : message.Text, time)
                {
                    Key = message.Subject,
                    SentMs = ms,
                    Received = each.IsClients ? Tick(peer, time) : null,
                    Problem = kind == StepKind.Note || each.IsClients ? null : ProblemOf(each),
                };
            }
        }

        return [.. rows.Values.OrderBy(row => row.Sent).ThenBy(row => row.From, StringComparer.Ordinal)];

        int Tick(string lane, int after = 0) => clocks[lane] = Math.Max(clocks.GetValueOrDefault(lane), after) + 1;
    }

    private static bool Same(string left, string right) => string.Equals(left, right, StringComparison.Ordinal);

    /// <summary>Returns the events that causally follow the client's request.</summary>
    private static HashSet<Event> AfterRequest(List<Event> events)
    {
        var (reached, lanes) = (new HashSet<Event>(), new HashSet<string>(StringComparer.Ordinal));
        foreach (var each in events)
        {
            var isLinked = each.Partner is { } partner ? reached.Contains(partner) : each.Step.Kind == StepKind.Receive && lanes.Contains(each.Step.Peer);
            if (each.IsClients || isLinked)
                lanes.Add(each.Node);
            if (lanes.Contains(each.Node))
                reached.Add(each);
        }

        return reached;
    }

    /// <summary>
    /// Pairs a receive with its send. The sender's Lamport time tells a resend from its original. If the message has none, copies pair up
    /// in order.
    /// </summary>
    private void Pair(Event receive)
    {
        var (_, message, from, _, sentBy, _) = receive.Step;
        var sends = _lanes.GetValueOrDefault(from, []).Where(send => send is { Step.Kind: StepKind.Send, Partner: null }
            && (send.Step.Peer.Length == 0 || Same(send.Step.Peer, receive.Node))
            && Same(send.Exchange, message.Exchange) && Same(send.Step.Message.Type, message.Type));
        if ((sentBy == 0 ? sends.FirstOrDefault() : sends.LastOrDefault(send => send.Step.Lamport <= sentBy)) is { } found)
            (found.Partner, receive.Partner) = (receive, found);
    }

    private List<Event> CausalOrder()
    {
        var queues = _lanes.ToDictionary(lane => lane.Key, lane => new Queue<Event>(lane.Value), StringComparer.Ordinal);
        var (order, done, changed) = (new List<Event>(), new HashSet<Event>(), new HashSet<string>(StringComparer.Ordinal));
        while (queues.Values.Where(queue => queue.Count > 0).Select(queue => queue.Peek()).MinBy(each => (Delay(each), each.Step.Ticks)) is { } next)
        {
            // If every node's next step is blocked, a message from before the trace was wrongly paired with a later send. Unpair it.
            if (next is { Step.Kind: StepKind.Receive, Partner: { } send } && !done.Contains(send))
                send.Partner = next.Partner = null;
            order.Add(queues[next.Node].Dequeue());
            done.Add(next);
            if (next.Step.Kind == StepKind.Note)
                changed.Add(next.Node);
        }

        return order;

        // Ranks a step: 0 if it is ready, 2 if its send is still to come. Gossip has no recorded send, so it ranks 1 until its sender has
        // recorded a change.
        int Delay(Event each) => each.Step.Kind != StepKind.Receive || each.IsClients ? 0
            : each.Partner is { } send ? (done.Contains(send) ? 0 : 2)
            : changed.Contains(each.Step.Peer) ? 0 : 1;
    }

    private static IEnumerable<Event> Starts(List<Event> order) =>
        order.Where(each => each.Exchange.Length > 0).DistinctBy(each => each.Exchange, StringComparer.Ordinal);

    private static IEnumerable<Event> Select(List<Event> order, IEnumerable<Event> starts, Func<Event, bool> isCovered)
    {
        var exchanges = starts.Select(first => first.Exchange).ToHashSet(StringComparer.Ordinal);

        // An fsync step does not name its exchange. If untraced operations use the same key, show the fsync only if a traced one was
        // waiting for it.
        HashSet<(string Node, string Subject)> shared = [], waiting = [];
        foreach (var each in order)
        {
            var (place, message) = ((each.Node, each.Step.Message.Subject), each.Step.Message);
            var isOwn = each.Exchange.Length > 0 ? exchanges.Contains(each.Exchange)
                : each.IsClients || (isCovered(each) && (message.Text is not TraceRecorder.Fsync || waiting.Remove(place) || !shared.Contains(place)));
            if (!isOwn && each.Exchange.Length > 0)
                shared.Add(place);
            else if (isOwn && message.Type is "prepare" or "accept" or "mint" or "store" or "apply" or "save")
                waiting.Add(place);
            if (isOwn)
                yield return each;
        }
    }

    private string? ProblemOf(Event send)
    {
        var to = send.Partner?.Node ?? send.Step.Peer;
        if (send.Partner is null && _lanes.TryGetValue(to, out var lane) && lane.Length < TraceRecorder.MaxSteps)
            return TraceRow.NotReceived;
        var own = _lanes[send.Node];
        var isAnswered = own.SkipWhile(each => each != send).Any(each =>
            each.Step is { Kind: StepKind.Receive, Message.ExpectsReply: false } && Same(each.Step.Peer, to) && Same(each.Exchange, send.Exchange));
        return send.Step.Message.ExpectsReply && !isAnswered && own.Length < TraceRecorder.MaxSteps ? TraceRow.NoAnswer
            : send.Partner is null ? TraceRow.NoRecord : null;
    }

    private sealed class Event(string node, TraceStep step)
    {
        public string Node => node;

        public TraceStep Step => step;

        public string Exchange => step.Message.Exchange;

        public bool IsClients => step is { Peer: TraceRecorder.Client, Message: { Subject: "", Exchange: "" } };

        /// <summary>The other end of its message.</summary>
        public Event? Partner { get; set; }
    }
}
