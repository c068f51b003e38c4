using System.Formats.Tar;
using System.IO.Compression;
using Xunit;

namespace ActorDist.Testing.Release;

/// <summary>The files from scripts/dev/record-stored-data.sh, which the test project embeds.</summary>
internal static class Recordings
{
    public static async Task UnpackAsync(string archive, string folder)
    {
        Directory.CreateDirectory(folder);
        await using var packed = Open(archive);
        await using var unpacked = new GZipStream(packed, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(unpacked, folder, overwriteFiles: true, TestContext.Current.CancellationToken);
    }

    public static async Task CopyAsync(string name, string path)
    {
        await using var recording = Open(name);
        await using var copy = File.Create(path);
        await recording.CopyToAsync(copy, TestContext.Current.CancellationToken);
    }

    private static Stream Open(string name) => typeof(Recordings).Assembly.GetManifestResourceStream(name)
        ?? throw new FileNotFoundException($"{name} was not recorded. Run scripts/dev/record-stored-data.sh.");
}
