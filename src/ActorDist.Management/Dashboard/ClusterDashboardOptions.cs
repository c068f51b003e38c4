using ActorDist.Cluster.Commands;

namespace ActorDist.Dashboard;

/// <summary>Configures one member's pbm listener, which always binds to 127.0.0.1.</summary>
public sealed class ClusterDashboardOptions
{
    /// <summary>Whether this member accepts pbm clients. The default is true.</summary>
    public bool PbmEnabled { get; set; } = true;

    /// <summary>The port. Null, the default, takes the first free port from 9120. With 0, the operating system chooses.</summary>
    public int? PbmPort { get; set; }

    /// <summary>A secret that clients must pass with <c>--token</c>. Null, the default, requires none. It must not be blank.</summary>
    public string? PbmToken { get; set; }

    /// <summary>Enables <c>cluster join</c>, <c>leave</c>, <c>down</c> and <c>down-unreachable</c>. The default is false.</summary>
    public bool AllowChanges { get; set; }

    /// <summary>Additional palettes. <see cref="AllowChanges"/> does not restrict them.</summary>
    public IList<CommandPaletteHandler> Palettes { get; } = [];

    /// <summary>The options of a node in the lab's local cluster. It keeps the application's token and palettes.</summary>
    internal ClusterDashboardOptions ForLab(int? port, IEnumerable<CommandPaletteHandler> labPalettes)
    {
        var options = new ClusterDashboardOptions { PbmPort = port, PbmToken = PbmToken, AllowChanges = true };
        foreach (var handler in Palettes.Concat(labPalettes).DistinctBy(each => each.Palette.ModuleName, StringComparer.Ordinal))
            options.Palettes.Add(handler);
        return options;
    }
}
