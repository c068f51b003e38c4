using ActorDist.Faults.AkkaBindings;
using ActorDist.Faults.Tested;
using ActorDist.Faults.Transport;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote.Transport;

namespace ActorDist.Faults;

/// <summary>
/// The HOCON form of <see cref="TestedHosting.AddFaults"/>:
/// <c>akka.remote.dot-netty.tcp.transport-class = "ActorDist.Faults.TestedTransport, ActorDist.Faults"</c>.
/// Outside a test, it hands out the connections of Akka's TCP transport unchanged.
/// </summary>
public sealed class TestedTransport : Akka.Remote.Transport.Transport
{
    internal const string Hocon = "akka.remote.dot-netty.tcp.transport-class = \"ActorDist.Faults.TestedTransport, ActorDist.Faults\"";

    private readonly TestedIdentity? _identity;
    private readonly Akka.Remote.Transport.Transport _inner;

    /// <summary>Called by Akka.Remote.</summary>
    public TestedTransport(ActorSystem system, Config config)
    {
        _identity = system.Settings.Setup.Get<TestedIdentity>() is { HasValue: true } setup
            ? setup.Value
            : TestedIdentity.At(config.GetInt("port"));
        _inner = _identity is null
            ? AkkaTcp.Create(system, config)
            : new FaultTransport(system, config, new FaultSetup(_identity.Faults));
        (System, Config, SchemeIdentifier, MaximumPayloadBytes) = (system, config, _inner.SchemeIdentifier, _inner.MaximumPayloadBytes);
    }

    /// <inheritdoc/>
    public override async Task<(Address, TaskCompletionSource<IAssociationEventListener>)> Listen()
    {
        // Check the transports and report the start here only for a HOCON-only set-up. AddFaults does both itself, after the application's
        // start-up code.
        var isHoconOnly = !System.Settings.Setup.Get<TestedIdentity>().HasValue;
        if (_identity is not null && isHoconOnly)
            TestedHosting.RequireOnlyTestedTransports(System, _identity.Name);
        var (address, listener) = await _inner.Listen();
        _identity?.Listens(System, address.WithProtocol($"akka.{address.Protocol}"), hasStarted: isHoconOnly);
        return (address, listener);
    }

    /// <inheritdoc/>
    public override bool IsResponsibleFor(Address remote) => _inner.IsResponsibleFor(remote);

    /// <inheritdoc/>
    public override Task<AssociationHandle> Associate(Address remoteAddress) => _inner.Associate(remoteAddress);

    /// <inheritdoc/>
    public override Task<bool> Shutdown() => _inner.Shutdown();

    /// <inheritdoc/>
    public override Task<bool> ManagementCommand(object message) => _inner.ManagementCommand(message);
}
