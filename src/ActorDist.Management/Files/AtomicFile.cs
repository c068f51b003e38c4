namespace ActorDist.Management.Files;

/// <summary>Files that another command may read at any moment.</summary>
internal static class AtomicFile
{
    /// <summary>Readers see the old text or the new one, never a part.</summary>
    public static void WriteAllText(string path, string text)
    {
        var draft = $"{path}.{Environment.ProcessId}.new";
        File.WriteAllText(draft, text);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                File.Move(draft, path, overwrite: true);
                return;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException && OperatingSystem.IsWindows() && attempt < 100)
            {
                // Wait and retry, because Windows cannot replace a file while a reader has it open.
                Thread.Sleep(20);
            }
        }
    }
}
