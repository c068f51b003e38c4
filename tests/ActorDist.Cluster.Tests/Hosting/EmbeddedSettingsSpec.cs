using ActorDist.Cluster.Events;
using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Transactions;
using Akka.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Cluster.Tests.Hosting;

public sealed class EmbeddedSettingsSpec
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_read_the_settings_and_serve_transactions()
    {
        await using var applications = new Applications();
        var host = await applications.StartAsync(0, replicas: 1, """
            actordist { recipes.max-waits = 7, registers.operation-timeout = 20s, idempotency.max-keys = 99, events.kept = 32 }
            actordist.recipes.max-wait = 1
            """);
        await host.WaitForActorDistAsync(Cancellation);

        var registers = host.Services.GetRequiredService<RegisterSettings>();
        Assert.Equal(RecipeSettings.Default with { MaxWaits = 7 }, host.Services.GetRequiredService<RecipeSettings>());
        Assert.Equal((20, 99, null), (registers.OperationTimeout.TotalSeconds, registers.Idempotency.MaxKeyRecords, registers.StreamEndPoint));
        Assert.Equal(32, host.Services.GetRequiredService<EventSettings>().Kept);
        var answer = await host.Services.GetRequiredService<ITransactions>()
            .ExecuteAsync(new TransactionRequest([], TransactionText.Steps("put a 1; put b 2"), []));
        Assert.True(answer.Succeeded, answer.Error);
        Assert.Equal(3, (await host.Services.GetRequiredService<IRegisters>().IncrementAsync("b")).Number);
        await Eventually.HoldsAsync(() => Applications.WarningsOf(host).Any(line => line.Contains("recipes.max-wait ", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("actordist.recipes.max-waits", "0")]
    [InlineData("actordist.storage.block-cache-size", "0")]
    [InlineData("actordist.registers.channel", "stream")]
    public async Task Should_name_an_invalid_setting_at_start(string path, string value)
    {
        await using var applications = new Applications();

        var error = await Assert.ThrowsAsync<ConfigurationException>(() => applications.StartAsync(0, replicas: 1, $"{path} = {value}"));

        Assert.Contains(path, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [FullTier]
    [InlineData(256_000)]
    [InlineData(32_000)]
    public async Task Should_fit_large_values_and_long_lists_into_the_frame_size(int bytes)
    {
        await using var applications = new Applications();
        var hocon = $"akka.remote.dot-netty.tcp.maximum-frame-size = {bytes}b, actordist.registers.operation-timeout = 30s";
        var hosts = new[] { await applications.StartAsync(0, replicas: 2, hocon), await applications.StartAsync(1, replicas: 2, hocon) };
        await Task.WhenAll(hosts.Select(host => host.WaitForActorDistAsync(Cancellation)));
        var registers = hosts.Select(host => host.Services.GetRequiredService<IRegisters>()).ToArray();
        var value = new byte[60_000];
        new Random(1).NextBytes(value);
        var names = Enumerable.Range(0, 600).Select(number => $"{number:000}".PadRight(490, 'x')).ToArray();

        var puts = await Task.WhenAll(names.Select((name, i) => registers[i % 2].PutAsync(name, value.AsMemory(0, i < 60 ? value.Length : 1))));

        Assert.Empty(puts.Where(put => !put.IsOk).Select(put => put.Error));
        Assert.Equal(value, (await registers[1].GetAsync(names[0])).Value.ToArray());
        var listed = await hosts[0].Services.GetRequiredService<IConsensus>().ListAsync("register", after: "", limit: 590);
        Assert.Equal(names[..590].Select(name => $"register/{name}"), listed.Select(key => key.Text), StringComparer.Ordinal);
        Assert.DoesNotContain(hosts.SelectMany(Applications.WarningsOf), line => line.Contains("Oversized", StringComparison.OrdinalIgnoreCase));
    }
}
