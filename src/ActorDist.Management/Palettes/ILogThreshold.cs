namespace ActorDist.Cluster.Commands.Palettes;

/// <summary>A node's minimum log level. A change lasts until the next restart.</summary>
public interface ILogThreshold
{
    /// <summary>The levels in rising order.</summary>
    static readonly IReadOnlyList<string> Levels = ["debug", "info", "warning", "error"];

    /// <summary>One of <see cref="Levels"/>.</summary>
    string Level { get; set; }
}
