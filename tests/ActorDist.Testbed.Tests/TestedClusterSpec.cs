using ActorDist.Faults;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Testbed.Tests;

[Collection("one cluster at a time")]
public sealed class TestedClusterSpec
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Should_break_one_direction_of_a_link_and_count_what_was_lost()
    {
        await using var cluster = await TestedCluster.StartAsync(2, Configure, Cancellation);
        Assert.True(await HearsAsync(cluster, "n1", "n2"));

        await cluster.CutOneWayAsync("n2", "n1");
        Assert.False(await HearsAsync(cluster, "n1", "n2"));
        Assert.True(cluster.Lost > 0);

        await cluster.HealAsync();
        Assert.True(await HearsAsync(cluster, "n1", "n2"));
        Assert.Contains("n9", (await Assert.ThrowsAsync<FaultRefusedException>(() => cluster.IsolateAsync("n9"))).Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<NotSupportedException>(() => cluster.PauseAsync("n1"));
    }

    [Fact]
    public async Task A_killed_node_restarts_at_the_same_address()
    {
        await using var cluster = await TestedCluster.StartAsync(2, Configure, Cancellation);
        var address = cluster["n2"].Address;
        await cluster.KillAsync("n2");
        Assert.False(cluster["n2"].IsThere);
        Assert.False(await HearsAsync(cluster, "n1", "n2"));

        await cluster.StartAsync("n2", Cancellation);
        Assert.Equal(address, cluster["n2"].Address);
        Assert.True(await HearsAsync(cluster, "n1", "n2"));
    }

    [Fact]
    public async Task The_same_seed_gives_the_same_faults()
    {
        await using var cluster = await TestedCluster.StartAsync(3, Configure, Cancellation);
        var (one, other) = (await BreakAsync(), await BreakAsync());

        Assert.NotEmpty(one);
        Assert.Equal(one, other);

        async Task<string[]> BreakAsync() =>
            [.. (await cluster.BreakAtRandomAsync(7, TimeSpan.FromSeconds(1), TimeSpan.FromMilliseconds(200), Nemesis.Partition, Nemesis.OneWay, Nemesis.Slow)).Take(2).Select(done => done.Split(": ")[1])];
    }

    [Fact]
    public async Task A_setup_without_AddFaults_names_the_missing_call() =>
        Assert.Contains(".AddFaults()", (await Assert.ThrowsAsync<InvalidOperationException>(() =>
            TestedCluster.StartAsync(1, (services, node) => services.AddAkka("bare", akka => akka.WithRemoting("127.0.0.1", node.Port)),
                Cancellation))).Message, StringComparison.Ordinal);

    [Fact]
    public async Task AddFaults_has_no_effect_outside_a_test()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddAkka("alone", akka => akka.WithRemoting("127.0.0.1", 0).AddFaults());
        using var host = builder.Build();
        await host.StartAsync(Cancellation);
        Assert.DoesNotContain("Fault", host.Services.GetRequiredService<ActorSystem>().Settings.Config.GetString("akka.remote.dot-netty.tcp.transport-class"), StringComparison.Ordinal);
        await host.StopAsync(Cancellation);
    }

    private static void Configure(IServiceCollection services, HostedNode node) => services.AddAkka("echo", akka => akka
        .AddHocon("akka { loglevel = OFF, stdout-loglevel = OFF, remote.retry-gate-closed-for = 100ms, remote.use-passive-connections = off }", HoconAddMode.Prepend)
        .WithRemoting("127.0.0.1", node.Port)
        .AddFaults()
        .WithActors((system, _) => system.ActorOf(Props.Create(() => new Echo()), "echo")));

    /// <summary>Whether an echo arrives within a few attempts. Akka retries a refused connection only after a delay.</summary>
    private static async Task<bool> HearsAsync(TestedCluster cluster, string from, string to)
    {
        var echo = ((HostedNode)cluster[from]).System.ActorSelection($"{cluster[to].Address}/user/echo");
        for (var attempt = 0; attempt < 4; attempt++)
        {
            try
            {
                return await echo.Ask<string>("hello", Patience, Cancellation) is "hello";
            }
            catch (AskTimeoutException)
            {
                // No answer to this attempt, so try again.
            }
        }

        return false;
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }
}
