namespace ActorDist.Harness.Processes;

/// <summary>Keeps the lab's files out of the user's commits. They hold the user's variables, settings and data.</summary>
internal static class GitIgnore
{
    private const string FileName = ".gitignore";
    private const string Heading = "# Written by ActorDist's lab. These files may hold secrets.";

    /// <summary>Creates a folder that git ignores as a whole. A folder that exists is left as it is.</summary>
    public static void CreateFolder(string folder)
    {
        if (Directory.Exists(folder))
            return;

        Directory.CreateDirectory(folder);
        Add(folder, "*");
    }

    /// <summary>Adds patterns to the folder's file, unless the lab has written to it before.</summary>
    public static void Add(string folder, params string[] patterns)
    {
        var file = Path.Combine(folder, FileName);
        if (!File.Exists(file))
            File.WriteAllLines(file, [Heading, $"/{FileName}", .. patterns]);
        else if (!File.ReadLines(file).Contains(Heading, StringComparer.Ordinal))
            File.AppendAllLines(file, ["", Heading, .. patterns]);
    }
}
