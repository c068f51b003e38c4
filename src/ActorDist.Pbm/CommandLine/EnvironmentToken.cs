namespace ActorDist.Pbm.CommandLine;

/// <summary>The token for command lines that give none.</summary>
internal static class EnvironmentToken
{
    private const string FileVariable = "ACTORDIST_TOKEN_FILE";

    /// <summary>Returns ACTORDIST_TOKEN, or else the first token in the file that ACTORDIST_TOKEN_FILE names.</summary>
    /// <exception cref="UsageException">The file cannot be read, or has no token.</exception>
    public static string? Read(Func<string, string?> environment)
    {
        if (environment("ACTORDIST_TOKEN") is { Length: > 0 } token)
            return token;
        if (environment(FileVariable) is not { Length: > 0 } path)
            return null;

        try
        {
            return File.ReadLines(path).Select(line => line.Trim()).FirstOrDefault(line => line is [not '#', ..])
                ?? throw new UsageException($"{FileVariable} names '{path}', which has no token");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new UsageException($"{FileVariable} names '{path}', which cannot be read: {e.Message}");
        }
    }
}
