namespace ActorDist.Cluster.Commands.Palettes;

/// <summary>From which level on a node logs; it may be changed while the node runs, and is what the settings say again after a restart.</summary>
public interface ILogThreshold
{
    /// <summary>The levels in rising order.</summary>
    static readonly IReadOnlyList<string> Levels = ["debug", "info", "warning", "error"];

    /// <summary>One of <see cref="Levels"/>.</summary>
    string Level { get; set; }
}
