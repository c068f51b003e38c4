using System.Runtime.InteropServices;
using Akka.Actor;

namespace ActorDist.Agent;

/// <summary>Ties the life of an application's process to that of its actor system, as the Stop and Repair buttons expect.</summary>
internal sealed class AgentShutdown
{
    /// <summary>How long the application may take to exit by itself after its actor system has ended.</summary>
    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(15);

    private readonly List<PosixSignalRegistration> _signals = [];
    private int _isLogged;

    public void Watch(ActorSystem system, bool hasHost)
    {
        var shutdown = CoordinatedShutdown.Get(system);
        AppDomain.CurrentDomain.ProcessExit += (_, _) => LogReason(shutdown);
        _ = ExitAfterAsync(system, shutdown);
        if (hasHost)
            return;

        // Without a host, these signals would end the process before it has left the cluster. SIGQUIT is Ctrl+Break on Windows.
        foreach (var signal in (PosixSignal[])[PosixSignal.SIGTERM, PosixSignal.SIGQUIT])
        {
            _signals.Add(PosixSignalRegistration.Create(signal, _ =>
            {
                shutdown.Run(CoordinatedShutdown.ClrExitReason.Instance).GetAwaiter().GetResult();
                LogReason(shutdown);
            }));
        }
    }

    private async Task ExitAfterAsync(ActorSystem system, CoordinatedShutdown shutdown)
    {
        await system.WhenTerminated;
        await Task.Delay(ExitTimeout, CancellationToken.None);
        LogReason(shutdown);
        Environment.Exit(3);
    }

    /// <summary>The status command reads this line.</summary>
    private void LogReason(CoordinatedShutdown shutdown)
    {
        if (shutdown.ShutdownReason is null || Interlocked.Exchange(ref _isLogged, 1) == 1)
            return;

        var reason = shutdown.ShutdownReason switch
        {
            CoordinatedShutdown.ClusterDowningReason => "it was downed",
            CoordinatedShutdown.ClusterJoinUnsuccessfulReason => "it could not join",
            _ => "it left the cluster",
        };
        Console.WriteLine($"The node has shut down: {reason}.");
    }
}
