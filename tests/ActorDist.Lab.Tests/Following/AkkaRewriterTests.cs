using ActorDist.Lab.Rewriting;
using Mono.Cecil;
using Xunit;

namespace ActorDist.Lab.Tests.Following;

public sealed class AkkaRewriterTests : IDisposable
{
    private readonly TemporaryDirectory _root = new();

    public void Dispose() => _root.Dispose();

    [Fact]
    public void If_one_hook_does_not_fit_all_files_stay_stock_and_the_notice_names_the_hook()
    {
        var copy = CopyOfAkka("program");
        var remote = Path.Combine(copy, "Akka.Remote.dll");
        using (var module = ModuleDefinition.ReadModule(new MemoryStream(File.ReadAllBytes(remote))))
        {
            module.GetType("Akka.Remote.EndpointWriter").Methods.Single(method => method.Name is "WriteSend").Name = "Renamed";
            ((BaseAssemblyResolver)module.AssemblyResolver).AddSearchDirectory(ProbeRun.Build);
            module.Write(remote);
        }

        var before = BytesIn(copy);
        SnapshotAkka.Prepare(copy, keepsStock: false);

        Assert.Equal(before, BytesIn(copy));
        Assert.Matches("do not fit.*Akka.Remote.dll.*EndpointWriter.WriteSend", SnapshotAkka.NoticeOf(copy));
    }

    [Fact]
    public void The_off_switch_keeps_the_stock_files()
    {
        var copy = CopyOfAkka("program");
        var before = BytesIn(copy);

        SnapshotAkka.Prepare(copy, keepsStock: true);

        Assert.Equal(before, BytesIn(copy));
        Assert.StartsWith("Akka is unchanged", SnapshotAkka.NoticeOf(copy), StringComparison.Ordinal);
    }

    [Fact]
    public void A_second_build_with_the_same_Akka_gets_its_files_from_the_cache()
    {
        var cache = new RewriteCache(_root["cache"]);
        var first = CopyOfAkka("first");
        cache.RewriteInPlace(first);
        using (var module = ModuleDefinition.ReadModule(Path.Combine(first, "Akka.dll")))
            Assert.NotNull(module.GetType(HookClass.Name));
        File.WriteAllText(Assert.Single(Directory.GetFiles(_root["cache"], "Akka.dll", SearchOption.AllDirectories)), "cached");

        var second = CopyOfAkka("second");
        cache.RewriteInPlace(second);

        Assert.Equal("cached", File.ReadAllText(Path.Combine(second, "Akka.dll")));
    }

    private static List<byte[]> BytesIn(string folder) =>
        [.. Directory.GetFiles(folder).Order(StringComparer.Ordinal).Select(File.ReadAllBytes)];

    private string CopyOfAkka(string name)
    {
        var folder = Directory.CreateDirectory(_root[name]).FullName;
        foreach (var file in (string[])["Akka.dll", "Akka.Remote.dll"])
            File.Copy(Path.Combine(ProbeRun.Build, "oldest", file), Path.Combine(folder, file));
        return folder;
    }
}
