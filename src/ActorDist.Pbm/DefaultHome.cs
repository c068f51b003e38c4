namespace ActorDist;

/// <summary>Finds the local cluster's folder from any working directory. The lab and pbm share this file.</summary>
internal static class DefaultHome
{
    private const string Local = ".actordist";

    /// <summary>The folder in which a new cluster is created.</summary>
    public static string ForNewCluster => Chosen ?? Local;

    private static string? Chosen => Environment.GetEnvironmentVariable("ACTORDIST_HOME") is { Length: > 0 } home ? home : null;

    private static string Pointer => Path.Combine(
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify),
        "actordist",
        "last-cluster");

    /// <summary>The folder that was remembered last, if none was chosen and the working directory has no cluster. Otherwise null.</summary>
    public static string? Elsewhere() =>
        Chosen is null && !HasCluster(Local) && File.Exists(Pointer) && File.ReadAllText(Pointer) is var last && HasCluster(last)
            ? last
            : null;

    /// <summary>Remembers a default folder. A cluster in a folder that the user chose stays separate.</summary>
    public static void Remember(string folder)
    {
        if (Chosen is not null || !string.Equals(folder, Path.GetFullPath(Local), StringComparison.Ordinal))
            return;
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Pointer)!);
            File.WriteAllText(Pointer, folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"Warning: to find this cluster from other folders, set ACTORDIST_HOME to {folder}. {e.Message}");
        }
    }

    private static bool HasCluster(string folder) => File.Exists(Path.Combine(folder, "cluster.json"));
}
