using ActorDist.Cluster.Lifecycle;
using ActorDist.Cluster.Membership.Joining;
using ActorDist.Core.Lifecycle;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class JoiningSpec
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_node_reports_an_unreachable_seed_and_joins_once_that_seed_starts()
    {
        var (self, seed) = (TestPorts.Next(), TestPorts.Next());
        var waiting = await StartAsync(self, seed);
        var board = LifecycleBoard.Get(waiting.Services.GetRequiredService<ActorSystem>());
        await Eventually.HoldsAsync(() => board.Status.Reason.Contains($"127.0.0.1:{seed} (", StringComparison.Ordinal));
        Assert.Contains("refused", board.Status.Reason, StringComparison.OrdinalIgnoreCase);

        var founder = await StartAsync(seed, seed);
        var cluster = Akka.Cluster.Cluster.Get(waiting.Services.GetRequiredService<ActorSystem>());
        await Eventually.HoldsAsync(() => cluster.State.Members.Count == 2);
        await Task.WhenAll(waiting.StopAsync(Cancel), founder.StopAsync(Cancel));
    }

    [Fact]
    public async Task A_node_that_is_quarantined_before_it_is_welcomed_starts_again()
    {
        var (self, seed) = (TestPorts.Next(), TestPorts.Next());
        var fatal = new TaskCompletionSource<Exception>(TaskCreationOptions.RunContinuationsAsynchronously);
        var (silent, waiting) = (await StartAsync(seed, TestPorts.Next()), await StartAsync(self, seed, reason => fatal.TrySetResult(reason)));
        var (other, own) = (silent.Services.GetRequiredService<ActorSystem>(), waiting.Services.GetRequiredService<ActorSystem>());
        await other.ActorSelection(new RootActorPath(AddressOf(self)) / "user").ResolveOne(Patience, Cancel);

        ((IRemoteActorRefProvider)((ExtendedActorSystem)other).Provider).Quarantine(AddressOf(self), AddressUidExtension.Uid(own));

        Assert.Contains($"127.0.0.1:{seed}", Assert.IsType<StartAgainException>(await fatal.Task.WaitAsync(Patience, Cancel)).Message, StringComparison.Ordinal);
        await Task.WhenAll(waiting.StopAsync(Cancel), silent.StopAsync(Cancel));
    }

    [Fact]
    public async Task A_node_that_has_quarantined_a_running_peer_before_its_join_starts_again()
    {
        var (self, seed) = (TestPorts.Next(), TestPorts.Next());
        var fatal = new TaskCompletionSource<Exception>(TaskCreationOptions.RunContinuationsAsynchronously);
        var silent = await StartAsync(seed, TestPorts.Next());
        var waiting = await StartAsync(self, seed, reason => fatal.TrySetResult(reason));
        var (other, own) = (silent.Services.GetRequiredService<ActorSystem>(), waiting.Services.GetRequiredService<ActorSystem>());
        await own.ActorSelection(new RootActorPath(AddressOf(seed)) / "user").ResolveOne(Patience, Cancel);

        ((IRemoteActorRefProvider)((ExtendedActorSystem)own).Provider).Quarantine(AddressOf(seed), AddressUidExtension.Uid(other));

        var restart = Assert.IsType<StartAgainException>(await fatal.Task.WaitAsync(Patience, Cancel));
        Assert.Contains($"quarantined 127.0.0.1:{seed}", restart.Message, StringComparison.Ordinal);
        await Task.WhenAll(waiting.StopAsync(Cancel), silent.StopAsync(Cancel));
    }

    private static async Task<IHost> StartAsync(int port, int seed, Action<Exception>? onFatal = null)
    {
        var plan = new LifecycleOptions([NodeViewReader.AddressOf(AddressOf(seed))]) { SeedRetry = port == seed ? null : 100 };
        var host = new HostBuilder().ConfigureServices(services => services.AddAkka("joining", akka => akka
            .AddHocon(
                """
                akka { loglevel = OFF, stdout-loglevel = OFF }
                akka.remote.retry-gate-closed-for = 100ms
                akka.cluster { gossip-interval = 200ms, leader-actions-interval = 200ms, periodic-tasks-initial-delay = 100ms }
                """,
                HoconAddMode.Prepend)
            .WithRemoting("127.0.0.1", port)
            .AddJoining(plan, search: null, "some")
            .WithActors((system, _) => EmptyLifecycle.Start(system, plan, search: null, onFatal)))).Build();
        await host.StartAsync(Cancel);
        return host;
    }

    private static Address AddressOf(int port) => new("akka.tcp", "joining", "127.0.0.1", port);
}
