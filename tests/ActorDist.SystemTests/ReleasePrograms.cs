using System.Reflection;
using ActorDist.SystemTests;
using Xunit;

[assembly: AssemblyFixture(typeof(ReleasePrograms))]

namespace ActorDist.SystemTests;

/// <summary>The scripts under test run Release builds. <c>dotnet test</c> and IDEs build only Debug, so this builds the rest.</summary>
public sealed class ReleasePrograms : IAsyncLifetime
{
    public async ValueTask InitializeAsync()
    {
        // On Windows, the tests of scripts skip.
        if (OperatingSystem.IsWindows())
            return;
        if (typeof(ReleasePrograms).Assembly.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration is "Release")
            return;
        using var build = Script.Start("scripts/build-lab.sh", Path.GetTempPath(), "--check", "ActorDist.sln");
        var result = await build.EndAsync(TimeSpan.FromMinutes(20));
        Assert.True(result.ExitCode == 0, result.Error);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
