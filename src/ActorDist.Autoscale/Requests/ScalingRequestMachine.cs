using ActorDist.Autoscale.Requests.Records;
using static ActorDist.Autoscale.Requests.ScalingRequestProtocol;

namespace ActorDist.Autoscale.Requests;

/// <summary>
/// The state machine for one request ID on its owner, free of actors, clocks and I/O. It runs one store operation at a time, and callers
/// that arrive meanwhile share the result. The store keeps one effect per ID, so a caller with a different body gets a conflict. A write
/// with an unknown outcome stays in doubt until a retry resolves it.
/// </summary>
/// <typeparam name="TWaiter">Identifies a caller that is waiting for a reply.</typeparam>
/// <param name="requestId">The request ID.</param>
/// <param name="owner">The name of the hosting node, which is included in replies.</param>
/// <param name="maxWaiting">The maximum number of callers that can wait for one store operation.</param>
internal sealed class ScalingRequestMachine<TWaiter>(string requestId, string owner, int maxWaiting)
{
    private static readonly Output[] Nothing = [];

    private readonly List<(TWaiter Waiter, ScalingRequest? Request)> _waiting = [];
    private readonly HashSet<ScalingEffect> _doubted = [];
    private State _state = State.Unread;
    private ScalingEffect? _effect;

    /// <summary>The number of callers that were waiting when the read began. It may miss an effect that later callers have seen.</summary>
    private int _readFor;

    private enum State
    {
        Unread,
        Reading,
        Absent,
        Writing,
        InDoubt,
        Executed,
    }

    /// <summary>An action that the host must perform.</summary>
    public abstract record Output
    {
        private Output()
        {
        }

        /// <summary>Read the effect from a quorum and report the result to <see cref="OnRead"/>.</summary>
        public sealed record Read : Output;

        /// <summary>Write the effect to a quorum and report the result to <see cref="OnWritten"/>.</summary>
        public sealed record Write(ScalingEffect Effect) : Output;

        /// <summary>Send a reply to a caller.</summary>
        public sealed record Answer(TWaiter Waiter, Reply Reply) : Output;
    }

    /// <summary>The final reply, or null until the request is known to be executed.</summary>
    public Reply? Settled { get; private set; }

    /// <summary>Whether the store detects repeats itself, so that a submission needs no read.</summary>
    internal bool WritesFirst { get; init; }

    /// <summary>Whether no caller is waiting.</summary>
    internal bool IsIdle => _waiting.Count == 0;

    /// <summary>Whether a write may still take effect.</summary>
    internal bool IsInDoubt => Settled is null && _doubted.Count > 0;

    /// <summary>Handles a submission.</summary>
    public IReadOnlyList<Output> Submit(ScalingRequest request, TWaiter waiter)
    {
        if (request.Validate() is { } error)
        {
            return [new Output.Answer(waiter, Fail(FailureCause.Invalid, error))];
        }

        return _state switch
        {
            State.Executed => [new Output.Answer(waiter, SettledFor(request))],
            State.Absent or State.InDoubt => Execute(request, waiter),
            State.Unread when WritesFirst => Execute(request, waiter),
            _ => Wait(waiter, request),
        };
    }

    /// <summary>Handles a query for the request's outcome.</summary>
    public IReadOnlyList<Output> Show(TWaiter waiter) => _state switch
    {
        State.Executed => [new Output.Answer(waiter, Settled!)],
        // An earlier owner may have executed the request since the last read.
        State.Absent or State.InDoubt => Reread(waiter),
        _ => Wait(waiter, request: null),
    };

    /// <summary>Handles the result of a quorum read.</summary>
    public IReadOnlyList<Output> OnRead(EffectRead read)
    {
        if (read.Error is not null)
        {
            _state = IsInDoubt ? State.InDoubt : State.Unread;
            return AnswerAll(_ => Doubtful($"its outcome could not be read ({read.Error})"));
        }

        if (read.Effect is not null)
        {
            Settle(read.Effect);
        }
        else
        {
            // A write with an unknown outcome can still take effect, even though this read did not see it.
            _state = IsInDoubt ? State.InDoubt : State.Absent;
        }

        return Replay(_readFor);
    }

    /// <summary>Handles the result of a quorum write.</summary>
    public IReadOnlyList<Output> OnWritten(EffectWrite write)
    {
        switch (write.Status)
        {
            case EffectWriteStatus.Written or EffectWriteStatus.Conflict:
                Settle(write.Standing ?? _effect!);
                return AnswerAll(SettledFor);
            case EffectWriteStatus.Refused:
                _doubted.Remove(_effect!);
                return Reject(FailureCause.Conflict, write.Error!);
            case EffectWriteStatus.Failed when !IsInDoubt:
                return Reject(FailureCause.Unavailable, write.Error!);
            default:
                _doubted.Add(_effect!);
                _state = State.InDoubt;
                return AnswerAll(_ => Doubtful(write.Status == EffectWriteStatus.Failed
                    ? $"this attempt failed ({write.Error}), but an earlier one may have succeeded"
                    : write.Error!));
        }
    }

    /// <summary>A refusal applies only to the body that was written. A caller with another body may own the ID.</summary>
    private List<Output> Reject(FailureCause cause, string error)
    {
        _state = IsInDoubt ? State.InDoubt : State.Absent;
        var rejected = _waiting.FindAll(IsRejected);
        _waiting.RemoveAll(IsRejected);
        return [.. rejected.Select(one => new Output.Answer(one.Waiter, Fail(cause, error))), .. Replay(readFor: 0)];

        bool IsRejected((TWaiter Waiter, ScalingRequest? Request) one)
        {
            if (one.Request is not { } request)
                return false;
            return cause == FailureCause.Unavailable || _effect!.IsOf(request);
        }
    }

    private void Settle(ScalingEffect effect)
    {
        _effect = effect;
        _state = State.Executed;
        Settled = new Reply(requestId, Outcome.Executed, effect, owner);
    }

    /// <summary>Returns the final reply, or a conflict if the caller submitted a different body.</summary>
    private Reply SettledFor(ScalingRequest? request)
    {
        if (request is null || _effect!.IsOf(request))
            return Settled!;
        return Fail(FailureCause.Conflict, _effect.ConflictMessage);
    }

    private IReadOnlyList<Output> Execute(ScalingRequest request, TWaiter waiter)
    {
        _waiting.Add((waiter, request));
        _effect = ScalingEffect.Of(request);
        _state = State.Writing;
        return [new Output.Write(_effect)];
    }

    private IReadOnlyList<Output> Wait(TWaiter waiter, ScalingRequest? request)
    {
        if (_waiting.Count >= maxWaiting)
        {
            // One of the callers that wait may be executing this very request.
            var full = $"{_waiting.Count} callers wait for request {requestId} already, which is the limit";
            return [new Output.Answer(waiter, request is null ? Fail(FailureCause.Unavailable, $"{full}; try again.") : Doubtful(full))];
        }

        _waiting.Add((waiter, request));
        if (_state != State.Unread)
        {
            return Nothing;
        }

        _state = State.Reading;
        _readFor = _waiting.Count;
        return [new Output.Read()];
    }

    private IReadOnlyList<Output> Reread(TWaiter waiter)
    {
        _waiting.Add((waiter, null));
        _state = State.Reading;
        _readFor = _waiting.Count;
        return [new Output.Read()];
    }

    /// <summary>Processes the waiting callers again, in arrival order.</summary>
    private List<Output> Replay(int readFor)
    {
        var waiting = _waiting.ToArray();
        _waiting.Clear();
        var outputs = new List<Output>(waiting.Length);
        foreach (var (index, (waiter, request)) in waiting.Index())
        {
            if (request is not null)
            {
                outputs.AddRange(Submit(request, waiter));
            }
            else if (_state == State.InDoubt)
            {
                outputs.Add(new Output.Answer(waiter, Doubtful("an earlier write has not reached a majority")));
            }
            else if (_state == State.Absent && index < readFor)
            {
                outputs.Add(new Output.Answer(waiter, AbsentReply()));
            }
            else
            {
                outputs.AddRange(Show(waiter));
            }
        }

        _readFor = _waiting.Count;
        return outputs;
    }

    private Output[] AnswerAll(Func<ScalingRequest?, Reply> reply)
    {
        var answers = _waiting.Select(w => (Output)new Output.Answer(w.Waiter, reply(w.Request))).ToArray();
        _waiting.Clear();
        return answers;
    }

    private Reply AbsentReply() => new(requestId, Outcome.Absent, Owner: owner);

    private Reply Doubtful(string why) => new(
        requestId, Outcome.Unknown, Owner: owner, Error: $"Whether request {requestId} was executed is unknown: {why}. Submit it again.");

    private Reply Fail(FailureCause cause, string error) => new(requestId, Outcome.Failed, Owner: owner, Cause: cause, Error: error);
}
