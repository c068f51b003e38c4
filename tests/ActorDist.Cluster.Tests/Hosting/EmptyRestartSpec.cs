using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Hosting;

public sealed class EmptyRestartSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_application_that_starts_again_on_an_empty_folder_gets_higher_fencing_tokens()
    {
        var before = await RunOnEmptyFolderAsync();

        Assert.InRange(await RunOnEmptyFolderAsync(), before + 1, 1L << 53);
    }

    private static async Task<long> RunOnEmptyFolderAsync()
    {
        await using var applications = new Applications();
        var host = await applications.StartAsync(0, replicas: 1);
        await host.WaitForActorDistAsync(Cancellation).WaitAsync(Eventually.Patience, Cancellation);
        await using var session = await host.Services.GetRequiredService<IRecipes>().StartAsync(TimeSpan.FromMinutes(1), "test");
        var grant = await session.LockAsync("billing", Eventually.Patience, Cancellation);

        // Only the registers that issue tokens start at the clock.
        Assert.Equal(1, (await host.Services.GetRequiredService<IRegisters>().IncrementAsync("visits")).Version);
        return grant!.Token;
    }
}
