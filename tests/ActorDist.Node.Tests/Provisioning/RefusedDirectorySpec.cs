using Xunit;

namespace ActorDist.Node.Tests.Provisioning;

/// <summary>An operator may rescue data from a directory that the cluster has refused as an old copy, but must be told.</summary>
public sealed class RefusedDirectorySpec : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actordist-tests-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("backup", "--file")]
    [InlineData("recover", "--name", "n1", "--force-new-cluster", "--to")]
    public async Task A_rescue_warns_only_if_the_directory_was_refused(params string[] command)
    {
        string[] arguments = [.. command, Path.Combine(_folder, "rescued"), "--data", _folder];
        Assert.DoesNotContain("older copy", await ErrorsOfAsync(arguments), StringComparison.Ordinal);

        await File.WriteAllTextAsync(Path.Combine(_folder, "refused"), "", TestContext.Current.CancellationToken);

        Assert.Contains("is an older copy", await ErrorsOfAsync(arguments), StringComparison.Ordinal);
    }

    private static async Task<string> ErrorsOfAsync(string[] arguments) => (await InitSpec.RunAsync(arguments)).Error;
}
