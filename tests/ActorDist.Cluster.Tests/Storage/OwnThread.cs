using Xunit;

namespace ActorDist.Cluster.Tests.Storage;

/// <summary>For work that spins or blocks: on the pool it would take all threads for seconds, and other tests' nodes would miss their heartbeats.</summary>
internal static class OwnThread
{
    public static Task RunAsync(Action work) =>
        Task.Factory.StartNew(work, TestContext.Current.CancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);
}
