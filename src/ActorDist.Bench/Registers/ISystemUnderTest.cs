using ActorDist.Testbed.Processes;

namespace ActorDist.Bench.Registers;

/// <summary>Three fresh durable members on this machine. Disposing stops them and deletes their data.</summary>
internal interface ISystemUnderTest : IAsyncDisposable
{
    /// <summary>Its name in tables.</summary>
    string Name { get; }

    /// <summary>Its members, once started.</summary>
    IReadOnlyList<ISystemMember> Members { get; }

    /// <summary>The connections that closed-loop clients use round-robin.</summary>
    IReadOnlyList<IRegisterEndpoint> Endpoints { get; }

    /// <summary>Starts the members; returns when each has acknowledged a write.</summary>
    /// <exception cref="ClusterException">A member did not come up; the message names it and its log.</exception>
    Task StartAsync(IProgress<string> progress, CancellationToken cancellation);

    /// <summary>Pauses the system, if it uses CPU while idle, so that it does not disturb another system's measurement.</summary>
    Task PauseAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Resumes a paused system.</summary>
    Task ResumeAsync(CancellationToken cancellation) => Task.CompletedTask;
}
