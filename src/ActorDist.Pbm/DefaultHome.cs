using System.Security.Cryptography;
using System.Text;

namespace ActorDist.Pbm;

/// <summary>Finds the local cluster's folder from any working directory. The lab and pbm share this file.</summary>
internal static class DefaultHome
{
    public const string Local = ".actordist";

    /// <summary>The folder in which a new cluster is created.</summary>
    public static string ForNewCluster => Chosen ?? Local;

    public static string? Chosen => Environment.GetEnvironmentVariable("ACTORDIST_HOME") is { Length: > 0 } home ? home : null;

    /// <summary>Has one file per started cluster, which contains the path of its folder.</summary>
    private static string Pointers => Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        "actordist",
        "clusters");

    /// <summary>The default folders between their <c>up</c> and <c>down</c>. Empty if the user has chosen a folder.</summary>
    public static string[] Started() => Chosen is null && Directory.Exists(Pointers)
        ? [.. Directory.GetFiles(Pointers).Select(File.ReadAllText).Where(HasCluster).Order(StringComparer.Ordinal)]
        : [];

    /// <summary>The clusters that a command may mean if the working directory has none.</summary>
    public static string[] Elsewhere() => HasCluster(Local) ? [] : Started();

    public static string Ambiguous(string[] folders) =>
        $"Several clusters were started: {string.Join(", ", folders)}. Set ACTORDIST_HOME to one of them, "
        + "or stop the others with: lab cluster down --home FOLDER";

    /// <summary>Remembers a default folder. A cluster in a folder that the user chose stays separate.</summary>
    public static void Remember(string folder)
    {
        if (Chosen is not null || !string.Equals(folder, Path.GetFullPath(Local), StringComparison.Ordinal))
            return;
        try
        {
            Directory.CreateDirectory(Pointers);
            File.WriteAllText(PointerTo(folder), folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"Warning: to find this cluster from other folders, set ACTORDIST_HOME to {folder}. {e.Message}");
        }
    }

    public static void Forget(string folder)
    {
        if (File.Exists(PointerTo(folder)))
            File.Delete(PointerTo(folder));
    }

    private static string PointerTo(string folder) =>
        Path.Combine(Pointers, Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Path.TrimEndingDirectorySeparator(folder)))));

    private static bool HasCluster(string folder) => File.Exists(Path.Combine(folder, "cluster.json"));
}
