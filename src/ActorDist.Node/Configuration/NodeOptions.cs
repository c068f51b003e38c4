namespace ActorDist.Node.Configuration;

/// <summary>The command-line options. An omitted option is null, which leaves the configured value in effect.</summary>
internal sealed record NodeOptions
{
    /// <summary>The node's name: n1, n2 ...</summary>
    public string? Name { get; init; }

    /// <summary>The name or address that peers reach this node at.</summary>
    public string? Host { get; init; }

    /// <summary>The address to listen on for peers, if it differs from the advertised host.</summary>
    public string? Bind { get; init; }

    /// <summary>The port for peers.</summary>
    public int? Port { get; init; }

    /// <summary>The HTTP port; 0 takes a free one.</summary>
    public int? Http { get; init; }

    /// <summary>The HTTP/2 port; 0 takes a free one.</summary>
    public int? Http2 { get; init; }

    /// <summary>The command host's port; 0 takes a free one.</summary>
    public int? Pbm { get; init; }

    /// <summary>The seed nodes, as host:port. A node without seeds uses itself.</summary>
    public IReadOnlyList<string> Seeds { get; init; } = [];

    /// <summary>The peer discovery method: list, dns:NAME or kubernetes:SERVICE.</summary>
    public string? Discovery { get; init; }

    /// <summary>The size of the initial replica set.</summary>
    public int? Replicas { get; init; }

    /// <summary>The node's own settings file.</summary>
    public string? Config { get; init; }

    /// <summary>The data directory.</summary>
    public string? Data { get; init; }

    /// <summary>A deliberate offset of the last-write-wins clock, such as 250ms.</summary>
    public string? ClockSkew { get; init; }

    /// <summary>The settings profile: demo, production, lab, stage or debug.</summary>
    public string Profile { get; init; } = "production";

    /// <summary>Settings as path=value, which override all other sources.</summary>
    public IReadOnlyList<string> Overrides { get; init; } = [];
}
