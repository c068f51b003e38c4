using ActorDist.Cluster.Faults.Links;
using ActorDist.Faults.Tested;
using ActorDist.Management.Problems;
using ActorDist.Testbed.AkkaBindings;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Testbed;

/// <summary>A node in the test's own process. It starts quickly and exposes its services, but cannot be paused.</summary>
/// <remarks>
/// A kill skips coordinated shutdown and the PostStop and Dispose of the application's actors. Hosted services and disposable singletons
/// can only be ended by their own shutdown code, so killing a node that has any makes the verdict unknown. Code that is already running,
/// and callbacks such as RegisterOnTermination, still complete. Use <see cref="ProcessNode"/> to test durability in those cases.
/// </remarks>
public class HostedNode : TestedNode
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(60);

    private readonly Action<IServiceCollection, HostedNode> _configure;
    private readonly TestedNames _names;
    private TestedIdentity? _identity;
    private IHost? _host;
    private ActorSystem? _system;
    private bool _isStopping;
    private Task _stopped = Task.CompletedTask;
    private LineSeen[] _seenBefore = [];
    private string[] _shutdownCode = [];

    internal HostedNode(TestedCluster cluster, string name, string folder, TestedNames names, Action<IServiceCollection, HostedNode> configure)
        : base(cluster, name, folder) => (_names, _configure) = (names, configure);

    /// <summary>Its services.</summary>
    /// <exception cref="InvalidOperationException">It was killed.</exception>
    public IServiceProvider Services => CurrentServices;

    /// <summary>Its actor system.</summary>
    /// <exception cref="InvalidOperationException">It was killed.</exception>
    public ActorSystem System => CurrentSystem;

    /// <inheritdoc/>
    public override bool IsThere => _host is not null && _system is { WhenTerminated.IsCompleted: false };

    /// <inheritdoc/>
    public override long Lost => Seen.Sum(seen => seen.Dropped);

    internal override IEnumerable<LineSeen> Seen => _seenBefore.Concat(_identity?.Faults.Observe().Select(LineSeen.Of) ?? []);

    internal override IReadOnlyList<string> ShutdownCode => _shutdownCode;

    private protected virtual IServiceProvider CurrentServices =>
        _host?.Services ?? throw new InvalidOperationException($"{Name} was killed. Start it again first.");

    private protected virtual ActorSystem CurrentSystem => Services.GetRequiredService<ActorSystem>();

    internal override async Task StartAsync(CancellationToken cancellation)
    {
        KilledActor.CheckAkka();
        var identity = new TestedIdentity(Name, _names, OnListening) { IsInTest = true };
        identity.Faults.Apply(Cluster.LinksOf(Name));
        (TestedIdentity.Current, _identity) = (identity, identity);
        TestedIdentity.Starting[Port] = identity;
        _isStopping = false;
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { ApplicationName = Name });
        IHost? host = null;
        try
        {
            _configure(builder.Services, this);
            host = builder.Build();
            // Start on another thread, because start-up code that waits for other nodes may block and ignore the token.
            await Task.Run(() => host.StartAsync(cancellation), cancellation).WaitAsync(cancellation);
            _system = host.Services.GetService<ActorSystem>() ?? throw new InvalidOperationException(
                $"{Name} has no actor system. Call services.AddAkka, or register an ActorSystem as a singleton.");
            if (identity.System is null)
                throw new InvalidOperationException($"Cannot inject link faults on {Name}. {SetupAdvice} and listen on node.Port.");
        }
        catch
        {
            (identity.System as ExtendedActorSystem)?.Guardian.Stop();
            host?.Dispose();
            throw;
        }
        finally
        {
            TestedIdentity.Starting.TryRemove(Port, out _);
        }

        var services = host.Services.GetServices<IHostedService>().ToArray();
        var disposables = builder.Services.Where(each => each is { Lifetime: ServiceLifetime.Singleton, ImplementationInstance: null })
            .Select(each => each.ImplementationType ?? each.ServiceType)
            .Where(type => type.IsAssignableTo(typeof(IDisposable)) || type.IsAssignableTo(typeof(IAsyncDisposable)));
        _shutdownCode = [.. services.Select(each => each.GetType()).Union(disposables)
            .Where(type => type.Namespace?.Split('.')[0] is not ("Akka" or "Microsoft" or "System")).Select(type => type.Name)];
        _host = host;
        _stopped = StopWithSystemAsync(_system, services);
    }

    internal override async Task KillAsync()
    {
        if (_host is not { } host)
            return;

        // Cut all links, so that peers see no orderly shutdown. Save the frame counts first, so that these drops do not count as evidence
        // of a partition.
        var identity = _identity!;
        (_seenBefore, _identity, _host) = ([.. Seen], null, null);
        identity.Faults.Apply([.. Cluster.LinksOf(Name).Select(link => link with { Rule = LinkRule.Cut })]);
        await using var disposal = (IAsyncDisposable)host;

        // Skip the actors' PostStop only for a real kill. At the end of a test, they may release their resources.
        if (WasKilled)
            KilledActor.ReplaceAll((ExtendedActorSystem)_system!);

        // Stop the guardian directly, because Terminate() would run coordinated shutdown if the application's HOCON enables that.
        ((ExtendedActorSystem)_system!).Guardian.Stop();
        await _stopped.WaitAsync(StopTimeout);
    }

    internal override async Task StopAsync(CancellationToken cancellation)
    {
        _isStopping = true;
        await _host!.StopAsync(cancellation).WaitAsync(StopTimeout, cancellation);

        // The host does not stop an actor system that was created without Akka.Hosting.
        await CoordinatedShutdown.Get(_system).Run(CoordinatedShutdown.ClrExitReason.Instance).WaitAsync(StopTimeout, cancellation);
    }

    internal override Task<MemberView?> MembersAsync() => Task.FromResult(MemberView.Of(System));

    internal override Task<IReadOnlyList<string>?> ProblemsAsync() => Task.FromResult<IReadOnlyList<string>?>(ProblemWatch.Lines(System)());

    internal override Task PauseAsync() => throw new NotSupportedException(
        $"{Name} runs inside the test process and cannot be paused. Start the cluster with StartProcessesAsync.");

    internal override Task ResumeAsync() => Task.CompletedTask;

    internal override Task ApplyAsync(IReadOnlyList<LinkFault> links)
    {
        if (IsThere)
            _identity?.Faults.Apply(links);
        return Task.CompletedTask;
    }

    /// <summary>Starts the search for problems before the application's actors, so that it sees their first failures.</summary>
    private void OnListening(ActorSystem system, string address, bool hasStarted)
    {
        Address = address;
        ProblemWatch.Of(system);
    }

    /// <summary>Stops the hosted services when the actor system terminates, as the exit of a real process would.</summary>
    private async Task StopWithSystemAsync(ActorSystem system, IHostedService[] services)
    {
        await system.WhenTerminated;
        if (_isStopping)
            return;
        Cluster.OnStopped(this);
        using var timeout = new CancellationTokenSource(StopTimeout);
        foreach (var service in Enumerable.Reverse(services).Where(each => each is not AkkaHostedService))
            await service.StopAsync(timeout.Token);
    }
}
