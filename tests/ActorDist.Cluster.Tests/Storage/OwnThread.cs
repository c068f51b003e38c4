using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>
/// Runs spinning or blocking work on a dedicated thread. On the pool, it would delay the heartbeats of other tests' nodes.
/// </summary>
internal static class OwnThread
{
    public static Task RunAsync(Action work) =>
        Task.Factory.StartNew(work, TestContext.Current.CancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
