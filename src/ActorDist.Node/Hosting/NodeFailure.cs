using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Storage;
using Akka.Configuration;
using Serilog.Core;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Ends the node when its disk or its part in the registers failed: after a failed sync nobody knows what is on the disk, so a node that
/// went on could promise what it cannot keep. What was acknowledged lies on a majority of the others.
/// </summary>
internal sealed class NodeFailure
{
    private readonly TaskCompletionSource<Exception> _failed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Why the node ends, in a sentence; null while nothing has failed.</summary>
    public string? Reason => _failed.Task.IsCompletedSuccessfully ? _failed.Task.Result.Message.ReplaceLineEndings(" ") : null;

    /// <summary>Whether nothing is lost that a new start does not mend.</summary>
    public bool StartsAgain => _failed.Task is { IsCompletedSuccessfully: true, Result: StartAgainException or StorageFailedException { IsFull: true } };

    /// <summary>Whether a setting must change before another start can succeed.</summary>
    public bool IsMisconfigured => _failed.Task is { IsCompletedSuccessfully: true, Result: ConfigurationException };

    /// <summary>Says what failed; the first failure counts.</summary>
    public void Report(Exception failure) => _failed.TrySetResult(failure);

    public void StopOn(IHostApplicationLifetime lifetime, Logger log) => _ = _failed.Task.ContinueWith(
        failed =>
        {
            // What is wrong with a disk is said whole by its message; of anything else the place helps.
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
