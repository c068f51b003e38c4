using System.Globalization;
using ActorDist.Cluster.Storage;
using ActorDist.Core;
using Akka.Configuration;

namespace ActorDist.Cluster.Registers.Bootstrap;

/// <summary>
/// The file of <c>actordist.node.bootstrap-permit</c>. An empty disk cannot tell a first start from a lost disk, so the permission to
/// bootstrap is used up. A copy or a read-only permit cannot be deleted, so the file can also name the nodes that must be present, and
/// the time at which it expires.
/// </summary>
internal sealed record BootstrapPermit(string Path)
{
    public const string FileName = "bootstrap-permit";
    public const string Setting = "actordist.node.bootstrap-permit";

    /// <summary>The setting's value for the file in the node's data directory.</summary>
    public const string Auto = "auto";

    private const string ExpiryField = "expires=";

    private const string NoCluster =
        "this node has not found its cluster. Start the other nodes, or fix the network. Only if no cluster exists,";

    /// <summary>Long enough to install the nodes after <c>actordist init</c>.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(7);

    private static readonly string[] TimeFormats = ["yyyy-MM-dd'T'HH:mm:ssK", "yyyy-MM-dd"];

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

    public static string TextFor(IEnumerable<string> names, DateTimeOffset now) =>
        "# Allows one bootstrap, once all of these nodes are present with empty data directories. The node then deletes this file.\n"
        + string.Concat(names.Select(name => $"{name}\n"))
        + string.Create(CultureInfo.InvariantCulture, $"{ExpiryField}{(now + Lifetime).UtcDateTime:s}Z\n");

    /// <summary>The words of the file, or null if it does not exist.</summary>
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
            if (Read() is not { } words)
                return $"{NoCluster} allow a new, empty one with: {CommandToCreate}";

            var expiries = Array.FindAll(words, word => word.StartsWith(ExpiryField, StringComparison.OrdinalIgnoreCase));
            if (expiries.Select(ObstacleOfExpiry).FirstOrDefault(obstacle => obstacle is not null) is { } expired)
                return expired;

            var absent = words.Except([.. expiries, .. present], StringComparer.OrdinalIgnoreCase).ToArray();
            return absent is [] ? null : $"bootstrap requires every node that {Path} lists. Missing: {string.Join(", ", absent)}";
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

    private string? ObstacleOfExpiry(string field)
    {
        var text = field[ExpiryField.Length..];
        if (!DateTimeOffset.TryParseExact(text, TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var expiry))
            return $"'{field}' in {Path} is not a time such as {ExpiryField}2027-01-31T12:00:00Z";
        return DateTimeOffset.UtcNow < expiry ? null : $"{NoCluster} delete the line '{field}' from the expired permit {Path}";
    }
}
