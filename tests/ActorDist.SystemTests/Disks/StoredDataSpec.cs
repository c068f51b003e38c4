using System.Formats.Tar;
using System.IO.Compression;
using Xunit;

namespace ActorDist.SystemTests.Disks;

/// <summary>
/// The data directory of a node of commit 786902d, the first version of every format, as SIGKILL left it, without its logs for people.
/// </summary>
public sealed class StoredDataSpec() : ClusterTest(RealCluster.Of(1))
{
    public override async ValueTask InitializeAsync()
    {
        var data = Directory.CreateDirectory(Path.Combine(Home.Folder, "n1", "data")).FullName;
        await using var stored = typeof(StoredDataSpec).Assembly.GetManifestResourceStream("stored-by-786902d.tgz")!;
        await using var unpacked = new GZipStream(stored, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(unpacked, data, overwriteFiles: false, Cancellation);
        await base.InitializeAsync();
    }

    [Fact]
    public async Task Should_open_whole()
    {
        using var http = new HttpClient { BaseAddress = Home.Nodes[0].Spec.Http };
        (string Route, string Holds)[] expected =
        [
            ("registers/town", "Köln"),
            ("registers/visits", "41"),
            ("registers/log", "one,two"),
            ("requests/r-1", "\"executed\""),
            ("quorum/carts/ada", "book"),
            ("quorum/carts/bob", "{\"value\":\"pen\",\"dot\":\"n1:1\"},{\"value\":\"ink\",\"dot\":\"n1:2\"}"),
            ("crdts/orset/shopping", "[\"milk\"]"),
            ("crdts/pncounter/likes", "5"),
            ("crdts/aw-set/colours", "[\"blue\"]"),
            ("crdts/op-set/tags", "[\"red\"]"),
            .. Enumerable.Range(1, 200).Select(i => ($"quorum/many/{i}", $"v{i}")),
        ];
        foreach (var (route, holds) in expected)
            Assert.Contains(holds, await ReadAsync(http, route), StringComparison.Ordinal);
        Assert.Empty(await ReadAsync(http, "registers/gone"));
        Assert.Empty(await ReadAsync(http, "quorum/carts/old"));
    }

    /// <summary>What a key holds; nothing where there is none.</summary>
    private static async Task<string> ReadAsync(HttpClient http, string route)
    {
        using var response = await http.GetAsync(new Uri($"v1/{route}", UriKind.Relative), Cancellation);
        return response.StatusCode == System.Net.HttpStatusCode.NotFound ? "" : await response.Content.ReadAsStringAsync(Cancellation);
    }
}
