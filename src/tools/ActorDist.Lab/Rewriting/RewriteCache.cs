using System.Security.Cryptography;
using ActorDist.Management.Files;

namespace ActorDist.Lab.Rewriting;

/// <summary>Keeps the last few results of <see cref="AkkaRewriter"/>, because rewriting takes seconds and Akka rarely changes.</summary>
internal sealed class RewriteCache(string folder)
{
    private const int KeptEntries = 8;

    /// <summary>The cache of all the user's clusters, or null if the user has no home.</summary>
    public static RewriteCache? OfUser
    {
        get
        {
            var data = Environment.GetFolderPath(
                Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
            return data.Length > 0 ? new RewriteCache(Path.Combine(data, "actordist", "rewritten-akka")) : null;
        }
    }

    /// <summary>Replaces Akka's files in the lab's copy of a build.</summary>
    /// <exception cref="NotSupportedException">A hook does not fit. The copy is unchanged.</exception>
    public void RewriteInPlace(string copy)
    {
        var files = AkkaRewriter.FilesIn(copy);
        var entry = Path.Combine(folder, KeyOf(files.Select(file => Path.Combine(copy, file))));
        if (files.All(file => File.Exists(Path.Combine(entry, file))))
        {
            foreach (var file in files)
                File.Copy(Path.Combine(entry, file), Path.Combine(copy, file), overwrite: true);
            return;
        }

        AkkaRewriter.Rewrite(copy, copy);
        try
        {
            Keep(copy, files, entry);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"note: the rewritten Akka was not cached, so the next build takes longer. {e.Message}");
        }
    }

    private static string KeyOf(IEnumerable<string> files)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(typeof(AkkaRewriter).Module.ModuleVersionId.ToByteArray());
        foreach (var file in files)
            hash.AppendData(File.ReadAllBytes(file));
        return Convert.ToHexStringLower(hash.GetHashAndReset())[..24];
    }

    private void Keep(string copy, IReadOnlyList<string> files, string entry)
    {
        PrivatePath.CreateFolder(folder);
        foreach (var old in Directory.GetDirectories(folder).OrderByDescending(Directory.GetLastWriteTimeUtc).Skip(KeptEntries - 1))
            Directory.Delete(old, recursive: true);

        // Another lab may read or write the same entry now, so each file appears whole.
        Directory.CreateDirectory(entry);
        foreach (var file in files)
        {
            var partial = Path.Combine(entry, Path.GetRandomFileName());
            File.Copy(Path.Combine(copy, file), partial);
            File.Move(partial, Path.Combine(entry, file), overwrite: true);
        }
    }
}
