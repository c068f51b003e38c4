using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers;

/// <summary>Fresh servers on this machine, which take turns with other systems. Disposing stops them and deletes their data.</summary>
internal interface IMeasuredSystem : IAsyncDisposable
{
    /// <summary>Its name in tables.</summary>
    string Name { get; }

    /// <summary>Starts the members; returns when each one serves requests.</summary>
    /// <exception cref="ClusterException">A member did not come up; the message names it and its log.</exception>
    Task StartAsync(IProgress<string> progress, CancellationToken cancellation);

    /// <summary>Pauses the system, if it uses CPU while idle, so that it does not disturb another system's measurement.</summary>
    Task PauseAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Resumes a paused system.</summary>
    Task ResumeAsync(CancellationToken cancellation) => Task.CompletedTask;
}
