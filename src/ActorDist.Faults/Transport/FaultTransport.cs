using System.Collections.Concurrent;
using ActorDist.Cluster.Faults.Table;
using ActorDist.Faults.AkkaBindings;
using Akka.Actor;
using Akka.Configuration;
using Akka.Hosting;
using Akka.Remote.Transport;
using AkkaTransport = Akka.Remote.Transport.Transport;

namespace ActorDist.Faults.Transport;

/// <summary>
/// Wraps a transport with the node's fault table. It replaces <c>akka.remote.dot-netty.tcp.transport-class</c>, because an adapter in
/// <c>applied-adapters</c> would change the address scheme. Frames pass through no extra actor. Installed only if faults are enabled.
/// </summary>
internal sealed class FaultTransport : AkkaTransport
{
    private readonly ConcurrentDictionary<FaultHandle, byte> _handles = new(ReferenceEqualityComparer.Instance);
    private readonly AkkaTransport _tcp;
    private readonly NodeFaults _faults;
    private readonly TimeSpan _connectionTimeout;

    /// <summary>Called by Akka.</summary>
    public FaultTransport(ActorSystem system, Config config)
        : this(system, config, system.Settings.Setup.Get<FaultSetup>() is { HasValue: true, Value: var found }
            ? found
            : throw new ConfigurationException($"{nameof(FaultTransport)} needs a {nameof(FaultSetup)}: set actordist.faults.enabled = on."))
    {
    }

    internal FaultTransport(ActorSystem system, Config config, FaultSetup setup)
    {
        _faults = setup.Faults;
        _tcp = setup.Below?.Invoke(system, config) ?? AkkaTcp.Create(system, config);
        _connectionTimeout = config.GetTimeSpan("connection-timeout");
        (System, Config, SchemeIdentifier, MaximumPayloadBytes) = (system, config, _tcp.SchemeIdentifier, _tcp.MaximumPayloadBytes);
        _faults.Changed += OnChanged;
    }

    /// <summary>Configures an actor system to use this transport.</summary>
    public static AkkaConfigurationBuilder Install(AkkaConfigurationBuilder builder, FaultSetup setup) => builder
        .AddHocon(
            ConfigurationFactory.ParseString(
                $"akka.remote.dot-netty.tcp.transport-class = \"{typeof(FaultTransport).FullName}, {typeof(FaultTransport).Assembly.GetName().Name}\""),
            HoconAddMode.Prepend)
        .AddSetup(setup);

    /// <inheritdoc/>
    public override async Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        var (address, inner) = await _tcp.Listen();
        var listener = new TaskCompletionSource<IAssociationEventListener>();
        _ = ForwardAsync();
        return (address, listener);

        async Task ForwardAsync() => inner.SetResult(new Inbound(this, await listener.Task));
    }

    /// <inheritdoc/>
    public override bool IsResponsibleFor(Address remote) => _tcp.IsResponsibleFor(remote);

    /// <summary>
    /// Opens an association. On a cut link, it waits until the link heals or the connection timeout expires, as if the SYN were dropped.
    /// </summary>
    public override async Task<AssociationHandle> Associate(Address remoteAddress)
    {
        if (_faults.NameOf(remoteAddress) is { } peer)
        {
            using var patience = new CancellationTokenSource(_connectionTimeout);
            try
            {
                await _faults.WhenConnectableAsync(peer, patience.Token);
            }
            catch (OperationCanceledException)
            {
                throw new InvalidAssociationException($"No connection to {remoteAddress} within {_connectionTimeout.TotalSeconds:0.#} s: the link is cut");
            }
        }

        return Watch(new FaultHandle(await _tcp.Associate(remoteAddress), remoteAddress, _faults, Forget));
    }

    /// <inheritdoc/>
    public override Task<bool> Shutdown()
    {
        _faults.Changed -= OnChanged;
        return _tcp.Shutdown();
    }

    /// <inheritdoc/>
    public override Task<bool> ManagementCommand(object message) => _tcp.ManagementCommand(message);

    private FaultHandle Watch(FaultHandle handle)
    {
        _handles.TryAdd(handle, 0);
        return handle;
    }

    private void Forget(FaultHandle handle) => _handles.TryRemove(handle, out _);

    private void OnChanged(object? sender, EventArgs e)
    {
        foreach (var handle in _handles.Keys)
            handle.OnRulesChanged();
    }

    /// <summary>Hands associations that other nodes open to Akka.</summary>
    private sealed class Inbound(FaultTransport transport, IAssociationEventListener listener) : IAssociationEventListener
    {
        public void Notify(IAssociationEvent ev) => listener.Notify(ev is InboundAssociation { Association: var tcp }
            ? new InboundAssociation(transport.Watch(new FaultHandle(tcp, peer: null, transport._faults, transport.Forget)))
            : ev);
    }
}
