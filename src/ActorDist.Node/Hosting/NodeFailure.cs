using System.Diagnostics;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Storage;
using Akka.Configuration;
using Serilog.Core;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Shuts the node down after a storage or replica failure. After a failed fsync the disk's contents are unknown, so continuing could break
/// consensus promises. Acknowledged writes were replicated to a majority.
/// </summary>
internal sealed class NodeFailure(Logger log)
{
    private readonly TaskCompletionSource<Exception> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Exception? _duringReturn;

    /// <summary>The reason for the shutdown, or null if nothing has failed.</summary>
    public string? Reason => Cause?.Message.ReplaceLineEndings(" ");

    /// <summary>Whether an automatic restart can recover from the failure.</summary>
    public bool StartsAgain => Cause is StartAgainException or StorageFailedException { IsFull: true };

    /// <summary>Whether the node ended only to return to its cluster, and nothing is wrong with it.</summary>
    public bool IsReturn => Cause is StartAgainException;

    /// <summary>Whether a setting or the data directory must change before another start can succeed.</summary>
    public bool NeedsOperator => Cause is ConfigurationException or DataDirectoryException { NeedsOperator: true };

    private Exception? Cause => _duringReturn ?? (_failed.Task.IsCompletedSuccessfully ? _failed.Task.Result : null);

    /// <summary>Reports a fatal error. Only the first one is kept, but a broken invariant is always logged.</summary>
    public void Report(Exception failure)
    {
        // A hung disk is disabled for the restart, and the storage reports that as its own failure.
        var cause = failure.InnerException as StartAgainException ?? failure;
        if (!_failed.TrySetResult(cause) && failure is UnreachableException)
            log.Fatal(failure, "While the node was stopping: {Error}", failure.Message);
    }

    /// <summary>Reports the storage's own failure. It cancels a return, which would trust the disk without asking a peer.</summary>
    public void ReportStorage(Exception failure)
    {
        Report(failure);
        if (!IsReturn || failure.InnerException is StartAgainException)
            return;

        _duringReturn = failure;
        log.Fatal(failure, "While the node was restarting: {Error}", failure.Message);
    }

    public void StopOn(IHostApplicationLifetime lifetime) => _ = _failed.Task.ContinueWith(
        failed =>
        {
            // Data directory and configuration errors need no stack trace.
            if (StartsAgain)
                log.Warning("{Reason}", failed.Result.Message);
            else
                log.Fatal(failed.Result is DataDirectoryException or ConfigurationException ? null : failed.Result, "The node stops: {Error}", failed.Result.Message);
            lifetime.StopApplication();
        },
        CancellationToken.None,
        TaskContinuationOptions.OnlyOnRanToCompletion,
        TaskScheduler.Default);
}
