using ActorDist.Cluster.Membership.Joining;
using ActorDist.Cluster.Storage;
using ActorDist.Core.Lifecycle;
using ActorDist.Node.Hosting;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Serilog;
using Xunit;

namespace ActorDist.Node.Tests.Hosting;

/// <summary>A restart within the process. The tests are in the shared node's collection only to run alone.</summary>
[Collection(typeof(OnRunningNode))]
public sealed class ReturnSpec
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_node_returns_with_the_settings_of_its_start()
    {
        using var folder = new TemporaryDirectory();
        await File.WriteAllTextAsync(folder["node.conf"], "actordist.log.files = 3", Cancel);
        await using var node = new RunningNode { ConfigFile = folder["node.conf"] };
        await node.InitializeAsync();
        var services = node.Services;
        await File.WriteAllTextAsync(folder["node.conf"], "actordist.log.fils = 4", Cancel);

        services.GetRequiredService<ActorSystem>().EventStream.Publish(new LifecycleInput.LostMajority("A test says so."));

        await Eventually.HoldsAsync(() => node.ExitCode.IsCompleted || (node.Services != services && HasStarted()));
        Assert.False(node.ExitCode.IsCompleted);
        Assert.Equal(3, node.Services.GetRequiredService<ActorSystem>().Settings.Config.GetInt("actordist.log.files"));

        bool HasStarted() => node.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted.IsCancellationRequested;
    }

    [Fact]
    public void A_failed_write_cancels_a_return_unless_the_return_has_disabled_the_storage()
    {
        using var log = new LoggerConfiguration().CreateLogger();
        var failure = new NodeFailure(log);
        var restart = new StartAgainException("The node was cut off.");
        failure.Report(restart);
        failure.ReportStorage(new StorageFailedException("The storage is disabled.", mayHaveBeenWritten: false, restart));
        Assert.True(failure.StartsAgain);

        failure.ReportStorage(new StorageFailedException("A sync failed.", mayHaveBeenWritten: true, new IOException("I/O error")));

        Assert.False(failure.StartsAgain);
        Assert.Equal("A sync failed.", failure.Reason);
    }
}
