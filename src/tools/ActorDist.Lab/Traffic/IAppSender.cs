using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Traffic;

/// <summary>Sends one kind of request to an application, and counts the results in its tally.</summary>
internal interface IAppSender : IDisposable
{
    AppTally Tally { get; }

    /// <summary>Whether it cannot take another request.</summary>
    bool IsFull { get; }

    /// <exception cref="ClusterException">The requests fail on a healthy cluster.</exception>
    Task PrepareAsync(IReadOnlyList<NodeSpec> running, CancellationToken stop);

    /// <summary>Takes the nodes that run now. It is called about once a second.</summary>
    void Use(IReadOnlyList<NodeSpec> running);

    Task SendAsync(CancellationToken stop);

    /// <summary>Makes the final check, and calls <paramref name="announce"/> first if that takes a while.</summary>
    Task AuditAsync(Action announce);
}
