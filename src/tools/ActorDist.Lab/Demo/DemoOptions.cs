namespace ActorDist.Lab.Demo;

/// <summary>Options of the demo.</summary>
/// <param name="Nodes">The cluster size. A majority must survive the loss of one node.</param>
/// <param name="Requests">The number of scaling requests.</param>
/// <param name="Kill">The node to kill. Null picks one that is not the oldest.</param>
/// <param name="Seed">The same seed sends the same requests.</param>
/// <param name="Profile">The nodes' HOCON profile.</param>
/// <param name="Groups">The number of scaling groups to resize during the run. With 0, no cloud is started.</param>
/// <param name="Settings">HOCON overrides, each <c>path=value</c>.</param>
internal sealed record DemoOptions(int Nodes, int Requests, string? Kill, int Seed, string Profile, int Groups, IReadOnlyList<string> Settings)
{
    /// <summary>The smallest cluster that keeps a majority after losing a node.</summary>
    public const int MinNodes = 3;

    /// <summary>The request limit. It matches the limit of the nodes, which keep every effect in memory.</summary>
    public const int MaxRequests = 100_000;

    /// <summary>The minimum that leaves some requests for each phase of the run.</summary>
    public const int MinRequests = 20;

    /// <summary>The group limit. Each group is polled with ten quorum reads per second.</summary>
    public const int MaxGroups = 100;

    /// <summary>The deliberately broken node to run instead of the real one.</summary>
    public string? Mutant { get; init; }

    /// <summary>Whether to save a replay of the run.</summary>
    public bool IsRecorded { get; init; }
}
