using ActorDist.Autoscale.Convergence.Running;
using ActorDist.Autoscale.Groups;
using ActorDist.Cluster.Registers;
using ActorDist.Core.Consensus;

namespace ActorDist.Autoscale.Requests;

/// <summary>Keeps one batch in flight from this node to a group. Requests that arrive meanwhile form the next batch.</summary>
internal sealed class GroupBatcher(string group, IConsensus consensus, IConvergence convergence)
{
    /// <summary>
    /// Caps the queued close and cancel notices, above a ledger's capacity. A dropped notice only leaves an entry for the next cleanup.
    /// </summary>
    private const int MaxNotices = 512;

    /// <summary>This node's share of the ledger. Waiting here is cheaper than finding the ledger full.</summary>
    private const int MaxAdmittedBytes = RequestLedger.MaxOpenBytes / 4;

    private readonly RegisterKey _key = new(ScalingGroupStateMachine.KindName, group);
    private readonly Lock _gate = new();
    private readonly List<(ScaleBatch.Request Request, TaskCompletionSource<Answer> Answer)> _waiting = [];
    private readonly List<ulong> _closed = [];
    private readonly List<ulong> _cancelled = [];
    private readonly Queue<(int Bytes, TaskCompletionSource Admitted)> _outside = [];
    private int _admittedBytes;
    private Lazy<Task>? _cleanup;
    private Task _newestClaim = Task.CompletedTask;
    private bool _isSending;
    private long _newest;

    /// <summary>A hybrid logical clock, so that one node's fast clock does not push the others below the watermark.</summary>
    public long NextSequence(long nowMs) => Math.Max(nowMs, Volatile.Read(ref _newest) + 1);

    /// <summary>Waits until a new request fits into this node's share of the ledger. Call <see cref="Leave"/> afterwards.</summary>
    public Task EnterAsync(int bytes)
    {
        var admitted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
            _outside.Enqueue((bytes, admitted));
        Leave(0);
        return admitted.Task;
    }

    /// <summary>Keeps a request's part of the share beyond its answer. Call <see cref="Leave"/> once more afterwards.</summary>
    public void Stay(int bytes)
    {
        lock (_gate)
            _admittedBytes += bytes;
    }

    public void Leave(int bytes)
    {
        lock (_gate)
        {
            _admittedBytes -= bytes;
            while (_outside.TryPeek(out var next) && _admittedBytes + next.Bytes <= MaxAdmittedBytes)
            {
                _admittedBytes += next.Bytes;
                _outside.Dequeue().Admitted.SetResult();
            }
        }
    }

    /// <summary>Delays the next batch until an in-flight claim completes, which is faster than sending another batch for it.</summary>
    public void Expect(Task claim) => Volatile.Write(ref _newestClaim, claim);

    /// <summary>Sends a request with a later batch. A repeated one goes first, because it may hold a reservation.</summary>
    public Task<Answer> SendAsync(ScaleBatch.Request request, bool isRepeat)
    {
        var answer = new TaskCompletionSource<Answer>(TaskCreationOptions.RunContinuationsAsynchronously);
        lock (_gate)
        {
            _waiting.Insert(isRepeat ? 0 : _waiting.Count, (request, answer));
            if (_isSending)
                return answer.Task;
            _isSending = true;
        }

        _ = SendAllAsync();
        return answer.Task;
    }

    /// <summary>Queues a <see cref="RequestLedger.Close"/> for the next batch.</summary>
    public void Close(ulong token) => Note(_closed, token);

    /// <summary>Queues a <see cref="RequestLedger.Cancel"/> for the next batch.</summary>
    public void Cancel(ulong token) => Note(_cancelled, token);

    /// <summary>Runs a cleanup of the ledger, or joins the one that is running.</summary>
    public async Task CleanUpAsync(Func<Task> cleanup)
    {
        var own = new Lazy<Task>(cleanup);
        try
        {
            await (Interlocked.CompareExchange(ref _cleanup, own, null) ?? own).Value;
        }
        finally
        {
            Interlocked.CompareExchange(ref _cleanup, null, own);
        }
    }

    private void Note(List<ulong> notices, ulong token)
    {
        lock (_gate)
        {
            if (notices.Count < MaxNotices)
                notices.Add(token);
        }
    }

    private async Task SendAllAsync()
    {
        while (true)
        {
            await Task.WhenAny(Volatile.Read(ref _newestClaim));
            await Task.Yield();
            if (TakeBatch() is not var (batch, answers))
                return;
            try
            {
                var outcome = (await consensus.ExecuteAsync(_key, batch.Encode(), default)).Outcome;
                if (outcome.Kind != OutcomeKind.Failed)
                    convergence.Wake(group);
                Complete(batch, answers, outcome);
            }
            catch (Exception e)
            {
                answers.ForEach(answer => answer.TrySetException(e));
            }
        }
    }

    private (ScaleBatch, List<TaskCompletionSource<Answer>>)? TakeBatch()
    {
        lock (_gate)
        {
            _isSending = _waiting.Count > 0;
            if (!_isSending)
                return null;
            var taken = _waiting[..Math.Min(_waiting.Count, ScaleBatch.MaxRequests)];
            var batch = new ScaleBatch([.. taken.Select(one => one.Request)], [.. _closed], [.. _cancelled]);
            _waiting.RemoveRange(0, taken.Count);
            _closed.Clear();
            _cancelled.Clear();
            return (batch, taken.ConvertAll(one => one.Answer));
        }
    }

    private void Complete(ScaleBatch batch, List<TaskCompletionSource<Answer>> answers, Outcome outcome)
    {
        if (outcome.Kind == OutcomeKind.Done)
        {
            var (newest, results) = batch.DecodeReply(outcome.Reply.Span);
            Volatile.Write(ref _newest, newest);
            for (var i = 0; i < results.Length; i++)
                answers[i].SetResult(new Answer(OutcomeKind.Done, results[i], Error: null));
            return;
        }

        answers.ForEach(answer => answer.SetResult(new Answer(outcome.Kind, default, outcome.Reason)));
        lock (_gate)
        {
            // Without a quorum, each further batch would add a timeout to the wait of the requests behind it.
            var kept = Math.Min(_waiting.Count, ScaleBatch.MaxRequests);
            foreach (var (_, answer) in _waiting[kept..])
                answer.SetResult(new Answer(OutcomeKind.Failed, default, $"group {group} is unavailable: {outcome.Reason}"));
            _waiting.RemoveRange(kept, _waiting.Count - kept);
        }
    }

    /// <summary>The result is valid only if the batch is done.</summary>
    public sealed record Answer(OutcomeKind Kind, ScaleResult Result, string? Error);
}
