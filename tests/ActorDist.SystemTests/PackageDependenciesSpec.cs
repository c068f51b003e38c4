using System.IO.Compression;
using System.Xml.Linq;
using Xunit;

namespace ActorDist.SystemTests;

[FullTier]
public sealed class PackageDependenciesSpec
{
    [Fact]
    public async Task Should_bound_Akka_and_leave_its_dependencies_to_the_application()
    {
        using var folder = new TemporaryDirectory();
        var packed = await Script.RunAsync(
            "/usr/bin/env", folder.Path, "dotnet", "pack", Path.Combine(Script.Root, "src/ActorDist.Cluster"), "--no-build", "-o", folder["feed"]);
        Assert.True(packed.ExitCode == 0, $"{packed}");

        var dependencies = DependenciesOf(Directory.GetFiles(folder["feed"], "*.nupkg").Single());

        string[] compiledAgainst =
        [
            "Google.Protobuf", "Microsoft.Extensions.DependencyInjection.Abstractions", "Microsoft.Extensions.Hosting.Abstractions",
            "Microsoft.Extensions.Logging.Abstractions", "RocksDB",
        ];
        Assert.Equal(compiledAgainst, dependencies.Keys.Where(id => id.Split('.')[0] is not ("Akka" or "ActorDist")).Order());
        Assert.All(
            ["Akka", "Akka.Remote", "Akka.Cluster", "Akka.Cluster.Sharding", "Akka.DistributedData"],
            id => Assert.EndsWith("1.6.0)", dependencies[id], StringComparison.Ordinal));
        Assert.All(["ActorDist.Core", "ActorDist.Faults", "ActorDist.Management"], id => Assert.Matches(@"^\[[\d.]+\]$", dependencies[id]));
    }

    private static Dictionary<string, string> DependenciesOf(string path)
    {
        using var package = ZipFile.OpenRead(path);
        using var nuspec = package.GetEntry("ActorDist.Cluster.nuspec")!.Open();
        return XDocument.Load(nuspec).Descendants().Where(element => element.Name.LocalName is "dependency")
            .ToDictionary(element => element.Attribute("id")!.Value, element => element.Attribute("version")!.Value);
    }
}
