using System.Threading.Channels;
using ActorDist.Harness.Cloud;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>
/// Serializes access to the ledger. Queued calls share one fsync (group commit) and are answered after it. A ledger failure shuts the cloud
/// down, because durability can no longer be guaranteed.
/// </summary>
internal sealed class LedgerWriter : IAsyncDisposable
{
    private readonly Channel<Call> _calls = Channel.CreateBounded<Call>(CloudLimits.Waiting);
    private readonly CloudLedger _ledger;
    private readonly Task _loop;

    /// <summary>Starts the writer loop.</summary>
    /// <param name="ledger">The ledger, which this writer disposes.</param>
    /// <param name="failed">Called if the ledger can no longer be written.</param>
    public LedgerWriter(CloudLedger ledger, Action<Exception> failed)
    {
        _ledger = ledger;
        _loop = Task.Run(() => RunAsync(failed));
    }

    /// <summary>Queues a call and completes once it is durable. If the queue is full, returns 503 without executing it.</summary>
    public Task<CloudReply> ExecuteAsync(Func<CloudLedger, CloudReply> work)
    {
        var call = new Call(work);
        return _calls.Writer.TryWrite(call)
            ? call.Done.Task
            : Task.FromResult(CloudReply.Error(
                StatusCodes.Status503ServiceUnavailable, "BusyError", $"{CloudLimits.Waiting} calls are queued. Nothing was done."));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        _calls.Writer.TryComplete();
        await _loop;
        _ledger.Dispose();
    }

    private async Task RunAsync(Action<Exception> failed)
    {
        var batch = new List<(Call Call, CloudReply Reply)>();
        try
        {
            while (await _calls.Reader.WaitToReadAsync())
            {
                _ledger.Begin();
                _ledger.RecordFailedProcesses();
                while (batch.Count < CloudLimits.Batch && _calls.Reader.TryRead(out var call))
                {
                    batch.Add((call, call.Work(_ledger)));
                }

                _ledger.Commit();
                await _ledger.MatchProcessesAsync();
                foreach (var (call, reply) in batch)
                {
                    call.Done.SetResult(reply);
                }

                batch.Clear();
            }
        }
        catch (Exception e)
        {
            // Pending calls deliberately get no reply, because the outcome of the last batch is unknown.
            _calls.Writer.TryComplete(e);
            failed(e);
        }
    }

    private sealed record Call(Func<CloudLedger, CloudReply> Work)
    {
        public TaskCompletionSource<CloudReply> Done { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
