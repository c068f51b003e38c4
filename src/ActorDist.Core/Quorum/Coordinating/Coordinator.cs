using ActorDist.Core.Consensus;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Quorum.Coordinating;

/// <summary>Tracks the client requests that this node is coordinating.</summary>
internal sealed class Coordinator(ICoordinatorPort port, QuorumReplicaOptions options)
{
    private readonly Dictionary<long, CoordinatedRequest> _requests = [];
    private readonly PriorityQueue<long, long> _due = new();
    private readonly AnswerTimes _times = new(options.ResendAfter, options.MaxResendAfter);

    public int Count => _requests.Count;

    public IEnumerable<CoordinatedRequest> Requests => _requests.Values;

    /// <summary>The number of read repairs sent.</summary>
    public long Repairs { get; private set; }

    /// <summary>The lowest placement epoch among unanswered requests, or null if there are none.</summary>
    public long? OldestEpoch => _requests.Values.Where(request => !request.IsAnswered).Min(request => (long?)request.Epoch);

    public long NextWake => _due.TryPeek(out _, out var due) ? due : long.MaxValue;

    public void Submit(QuorumRequest request)
    {
        if (RequestSettings.Of(request, options, port.Placement, out var refusal) is not { } settings)
        {
            port.Complete(request, QuorumOutcome.Failed(refusal!) with { IsInvalid = true });
            return;
        }

        if (_requests.Count >= options.MaxRequests)
        {
            port.Complete(request, QuorumOutcome.Failed($"{_requests.Count} requests are under way, the limit is {options.MaxRequests}"));
            return;
        }

        var number = port.NextNumber();
        CoordinatedRequest round = request.Operation switch
        {
            QuorumOperation.Get => new GetRequest(port, options, _times, request, settings, number, () => Repairs++),
            QuorumOperation.Put or QuorumOperation.Delete => new PutRequest(port, options, _times, request, settings, number),
            _ => throw request.Operation.Unhandled(),
        };
        round.Begin();
        if (round.IsOver)
            return;
        _requests.Add(number, round);
        _due.Enqueue(number, round.Due);
    }

    /// <summary>Handles the answers to requests; false for other messages.</summary>
    public bool Receive(ReplicaId from, Message message)
    {
        long? number = message switch
        {
            Holding holding => holding.Request,
            Minted minted => minted.Request,
            Stored stored => stored.Request,
            Refused refused => refused.Request,
            _ => null,
        };
        if (number is not { } known)
            return false;
        if (!_requests.TryGetValue(known, out var request))
            return true;
        request.Receive(from, message);
        if (request.IsOver)
            _requests.Remove(known);
        return true;
    }

    /// <summary>Runs the due timers. Each request has one queue entry, at or before its due time.</summary>
    public void Wake()
    {
        while (_due.TryPeek(out var number, out var due) && due <= port.Now.Elapsed)
        {
            _due.Dequeue();
            if (!_requests.TryGetValue(number, out var request))
                continue;
            request.Wake();
            if (request.IsOver)
                _requests.Remove(number);
            else
                _due.Enqueue(number, Math.Max(request.Due, port.Now.Elapsed + 1));
        }
    }
}
