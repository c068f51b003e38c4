namespace ActorDist.NodeVerification.Workloads.Groups;

/// <summary>The cloud's side of a group's history.</summary>
internal sealed record CloudFacts(IReadOnlyList<ServerLife> Servers)
{
    public const int FirstPort = 8000, DrainingSeconds = 30;

    public bool Drains { get; init; }

    public bool IsNewestFirst { get; init; }

    /// <summary>When the group's first owner called the cloud.</summary>
    public double Owned { get; init; }

    /// <summary>When servers had open connections.</summary>
    public IReadOnlyList<(string Server, double From, double To)> Connections { get; init; } = [];
}
