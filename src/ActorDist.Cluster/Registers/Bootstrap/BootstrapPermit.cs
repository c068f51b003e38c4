using ActorDist.Cluster.Storage;
using ActorDist.Core;
using Akka.Configuration;

namespace ActorDist.Cluster.Registers.Bootstrap;

/// <summary>
/// The file of <c>actordist.node.bootstrap-permit</c>. An empty disk cannot tell a first start from a lost disk, so the permission to
/// bootstrap is used up. The file also names the nodes that must be present, which makes a copy or a read-only permit harmless.
/// </summary>
internal sealed record BootstrapPermit(string Path)
{
    public const string FileName = "bootstrap-permit";
    public const string Setting = "actordist.node.bootstrap-permit";

    /// <summary>The setting's value for the file in the node's data directory.</summary>
    public const string Auto = "auto";

    private string CommandToCreate => OperatingSystem.IsWindows()
        ? $"New-Item '{Path.Replace("'", "''", StringComparison.Ordinal)}'"
        : $"touch '{Path.Replace("'", @"'\''", StringComparison.Ordinal)}'";

    /// <summary>The permit that the settings require, or null for none.</summary>
    public static BootstrapPermit? From(Config root)
    {
        var file = root.GetString(Setting, "");
        if (file is not Auto)
            return string.IsNullOrEmpty(file) ? null : new(System.IO.Path.GetFullPath(file));

        // An application that embeds the registers does not name its data directory in the settings.
        var data = root.GetString("actordist.node.data", "");
        return string.IsNullOrEmpty(data) ? null : new(System.IO.Path.GetFullPath(System.IO.Path.Combine(data, FileName)));
    }

    public static string TextFor(IEnumerable<string> names) =>
        "# Allows one bootstrap, once all of these nodes are present with empty data directories. The node then deletes this file.\n"
        + string.Concat(names.Select(name => $"{name}\n"));

    /// <summary>The names in the file, or null if it does not exist.</summary>
    private string[]? Read() => File.Exists(Path)
        ?
        [
            .. PlainText.Decode(File.ReadAllBytes(Path)).Split('\n', '\r')
                .SelectMany(line => line.Split('#')[0].Split([' ', '\t', ','], StringSplitOptions.RemoveEmptyEntries)),
        ]
        : null;

    /// <summary>Why these nodes may not bootstrap a cluster, or null if they may.</summary>
    public string? Obstacle(IEnumerable<string> present)
    {
        try
        {
            return Read()?.Except(present, StringComparer.OrdinalIgnoreCase).ToArray() switch
            {
                null => "this node has not found its cluster. Start the other nodes, or fix the network. Only if no cluster exists, "
                    + $"allow a new, empty one with: {CommandToCreate}",
                [] => null,
                var absent => $"bootstrap requires every node that {Path} lists. Missing: {string.Join(", ", absent)}",
            };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return $"the bootstrap permit cannot be read: {e.Message}";
        }
    }

    /// <summary>Deletes the file. Returns the error if that fails, as it does on a read-only mount.</summary>
    public string? Consume()
    {
        try
        {
            if (File.Exists(Path))
                DurableFile.Delete(Path);
            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e.Message;
        }
    }
}
