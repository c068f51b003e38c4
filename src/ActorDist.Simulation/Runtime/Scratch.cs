using System.Security.Cryptography;
using System.Text;

namespace ActorDist.Simulation.Runtime;

/// <summary>The user's private folder for caches and results, in the temporary directory.</summary>
internal static class Scratch
{
    private const string CountFile = ".files";

    /// <exception cref="IOException">Another user could change the folder, and with it the code that simulations run.</exception>
    public static string Root
    {
        get
        {
            const UnixFileMode Private = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;
            if (!OperatingSystem.IsLinux())
                throw new PlatformNotSupportedException(PrivateRuntime.Unsupported);
            var root = Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"actordist-simulation-{Libc.User()}"), Private);
            return Libc.OwnerOf(root.FullName) == Libc.User() && (root.UnixFileMode & (UnixFileMode.GroupWrite | UnixFileMode.OtherWrite)) == UnixFileMode.None
                ? root.FullName
                : throw new IOException($"Another user can write to {root.FullName}. Delete it, or set TMPDIR to another folder.");
        }
    }

    public static string Hash(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 6);

    /// <summary>A folder name for an assembly that differs between checkouts.</summary>
    public static string NameOf(string assembly) => $"{Path.GetFileNameWithoutExtension(assembly)}-{Hash(assembly)[..6]}";

    /// <summary>Creates a cached folder atomically. Cleaners of temporary files delete single files, so an incomplete one is replaced.</summary>
    public static void Ensure(string folder, Action<string> fill)
    {
        var (staging, count) = ($"{folder}.{Guid.NewGuid():N}", Path.Combine(folder, CountFile));
        if (Directory.Exists(folder))
        {
            if (File.Exists(count) && int.TryParse(File.ReadAllText(count), out var others) && others < FilesIn(folder))
                return;
            Directory.Delete(folder, recursive: true);
        }

        try
        {
            fill(Directory.CreateDirectory(staging).FullName);
            File.WriteAllText(Path.Combine(staging, CountFile), $"{FilesIn(staging)}");
            Directory.Move(staging, folder);
        }
        catch (IOException) when (Directory.Exists(folder))
        {
            // Another process finished the same folder first.
        }
        finally
        {
            if (Directory.Exists(staging))
                Directory.Delete(staging, recursive: true);
        }

        static int FilesIn(string path) => Directory.GetFiles(path, "*", SearchOption.AllDirectories).Length;
    }
}
