using System.Globalization;
using System.Text;

namespace ActorDist.Cluster.Storage;

/// <summary>A small text file that is replaced as a whole. After a power loss it has the old content or the new.</summary>
/// <remarks>It contains a heading with the version, the lines, and a checksum of everything above.</remarks>
internal sealed class LinesFile(string path, string heading)
{
    /// <summary>Returns the lines, or none if the file is missing, damaged or of another version.</summary>
    public IReadOnlyList<string> Load()
    {
        if (!File.Exists(path))
            return [];
        var text = File.ReadAllText(path);
        var end = text.TrimEnd('\n').LastIndexOf('\n') + 1;
        return text.StartsWith(heading + "\n", StringComparison.Ordinal) && string.Equals(text[end..], Checksum(text[..end]), StringComparison.Ordinal)
            ? text[..end].Split('\n', StringSplitOptions.RemoveEmptyEntries)[1..]
            : [];
    }

    /// <summary>Durably replaces the file.</summary>
    public void Save(IEnumerable<string> lines)
    {
        var text = string.Concat(lines.Prepend(heading).Select(line => line + "\n"));
        DurableFile.Replace(path, Encoding.UTF8.GetBytes(text + Checksum(text)));
    }

    private static string Checksum(string lines) => string.Create(CultureInfo.InvariantCulture, $"crc32c {Crc32C.Of(Encoding.UTF8.GetBytes(lines)):x8}\n");
}
