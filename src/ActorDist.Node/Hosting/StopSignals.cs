using System.Runtime.InteropServices;

namespace ActorDist.Node.Hosting;

/// <summary>
/// Turns SIGTERM, SIGINT and SIGQUIT into one token that outlives the node's restarts. The handlers of Akka and of the host are off. They
/// would run first, and stop an actor system that is still starting, before the node knows that it was asked to stop.
/// </summary>
internal sealed class StopSignals : IDisposable
{
    public const string WithoutAkkaHandler = "akka.coordinated-shutdown.run-by-clr-shutdown-hook = off";

    private readonly CancellationTokenSource _stop;

    /// <summary>The simulator registers none.</summary>
    private readonly PosixSignalRegistration?[] _handlers;

    public StopSignals(CancellationToken cancellation)
    {
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        PosixSignal[] signals = [PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGQUIT];
        _handlers = [.. signals.Select(signal => PosixSignalRegistration.Create(signal, OnSignal))];
    }

    public CancellationToken Token => _stop.Token;

    public static void RemoveHostHandler(IServiceCollection services) => services.AddSingleton<IHostLifetime, NoHandler>();

    public void Dispose()
    {
        foreach (var handler in _handlers)
            handler?.Dispose();
        _stop.Dispose();
    }

    private void OnSignal(PosixSignalContext signal)
    {
        signal.Cancel = true;
        _stop.Cancel();
    }

    private sealed class NoHandler : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
