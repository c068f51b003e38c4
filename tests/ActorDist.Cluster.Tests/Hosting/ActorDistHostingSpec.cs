using ActorDist.Cluster.Hosting;
using ActorDist.Cluster.Recipes;
using ActorDist.Cluster.Registers;
using ActorDist.Cluster.Storage;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace ActorDist.Cluster.Tests.Hosting;

/// <summary>Registers and recipes in applications that have an actor system of their own.</summary>
public sealed class ActorDistHostingSpec : IDisposable
{
    private readonly TemporaryDirectory _data = new();
    private readonly int[] _ports = Applications.FreePorts(3);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task Applications_share_a_register_and_keep_it_through_a_full_restart()
    {
        // On the second start, the disks already belong to a cluster.
        for (var start = 0; start < 2; start++)
        {
            var hosts = new[] { 1, 2, 3 }.Select(Build).ToArray();
            try
            {
                await Task.WhenAll(hosts.Select(host => host.StartAsync(Cancellation)));
                await Task.WhenAll(hosts.Select(host => host.WaitForActorDistAsync(Cancellation)));
                for (var i = 0; i < hosts.Length; i++)
                {
                    var result = await hosts[i].Services.GetRequiredService<IRegisters>().IncrementAsync("visits");
                    Assert.True(result.IsOk, result.Error);
                    Assert.Equal((start * hosts.Length) + i + 1, result.Number);
                }

                await using var first = await hosts[0].Services.GetRequiredService<IRecipes>().StartAsync(TimeSpan.FromSeconds(10), "first");
                await using var second = await hosts[1].Services.GetRequiredService<IRecipes>().StartAsync(TimeSpan.FromSeconds(10), "second");
                Assert.NotNull(await first.LockAsync("stock", TimeSpan.FromSeconds(5), Cancellation));
                Assert.Null(await second.LockAsync("stock", TimeSpan.FromMilliseconds(100), Cancellation));
            }
            finally
            {
                await Task.WhenAll(hosts.Select(host => host.StopAsync(CancellationToken.None)));
                foreach (var host in hosts)
                    host.Dispose();
            }
        }
    }

    [Fact]
    public async Task A_disk_failure_stops_the_application_with_exit_code_1()
    {
        var folder = NodeFolder.Open(_data["n1"], "n1");
        using var host = new HostBuilder().ConfigureServices(services => services.AddHostedService(_ => folder)).Build();
        await host.StartAsync(Cancellation);
        var exitCode = Environment.ExitCode;
        try
        {
            folder.Fail(new IOException("gone"));
            await host.WaitForShutdownAsync(Cancellation).WaitAsync(TimeSpan.FromSeconds(10), Cancellation);
            Assert.Equal(1, Environment.ExitCode);
        }
        finally
        {
            // Restore the exit code, because this is the test runner's own process.
            Environment.ExitCode = exitCode;
        }
    }

    [Fact]
    public void Should_refuse_the_folder_of_another_node()
    {
        NodeFolder.Open(_data["n1"], "n1").Dispose();
        Assert.Throws<DataDirectoryException>(() => new ServiceCollection().AddActorDist("n2", _data["n1"]));
    }

    private IHost Build(int number)
    {
        var builder = Host.CreateApplicationBuilder();
        builder.Logging.ClearProviders();
        builder.Services.AddActorDist($"n{number}", _data[$"n{number}"]);
        builder.Services.AddAkka("shop", (akka, services) => akka
            .AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF }", HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", _ports[number - 1])
            .WithClustering(new ClusterOptions { SeedNodes = [$"akka.tcp://shop@127.0.0.1:{_ports[0]}"] })
            .AddHocon(TestProfile.NoResolver, HoconAddMode.Prepend)
            .AddActorDist(services));
        return builder.Build();
    }
}
