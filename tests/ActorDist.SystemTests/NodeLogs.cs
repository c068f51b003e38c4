using Xunit;

namespace ActorDist.SystemTests;

/// <summary>Keeps the logs of node processes with the results of the test run.</summary>
internal static class NodeLogs
{
    public static readonly string Results = Environment.GetEnvironmentVariable("ACTORDIST_TEST_RESULTS")
        ?? Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../test-results/direct"));

    /// <summary>Copies every process log below a folder to <c>nodes/TEST/</c> in the results, then deletes the folder.</summary>
    public static void KeepAndDelete(string folder)
    {
        var context = TestContext.Current;
        var test = $"{context.TestClass?.TestClassSimpleName ?? "shared"}.{context.TestMethod?.MethodName}".TrimEnd('.');
        foreach (var log in Directory.EnumerateFiles(folder, "console.log", SearchOption.AllDirectories))
        {
            var kept = Path.Combine(Results, "nodes", test, Path.GetRelativePath(Path.GetDirectoryName(folder)!, log));
            Directory.CreateDirectory(Path.GetDirectoryName(kept)!);
            File.Copy(log, kept, overwrite: true);
        }

        Directory.Delete(folder, recursive: true);
    }
}
