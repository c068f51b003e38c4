using System.Globalization;
using ActorDist.Testbed.Processes;
using ActorDist.Testing.Release;
using Xunit;

namespace ActorDist.Coordination.Tests;

/// <summary>An application opens the folder that it left when it was killed with the libraries of a release.</summary>
[FullTier]
public sealed class EmbeddedStoredDataSpec
{
    [Theory]
    [InlineData("7260e2fc")]
    [InlineData("62a6f627")]
    public async Task An_embedded_node_keeps_its_values_keys_locks_and_lease(string release)
    {
        using var home = new TemporaryDirectory();
        await Recordings.UnpackAsync($"embedded-by-{release}.tgz", home.Path);
        var recorded = (await File.ReadAllLinesAsync(home["answers.txt"]))
            .Select(line => line.Split('='))
            .ToDictionary(pair => pair[0], pair => pair[1], StringComparer.Ordinal);
        var port = FreePorts.Next();

        using var shop = new ShopProcess(ShopProcess.Current, "n1", home["data"], port, [port]);

        Assert.Equal("Köln", await shop.AskAsync("get town"));
        Assert.Equal("2", await shop.AskAsync("increment visits second"));
        Assert.Equal("1", await shop.AskAsync("increment visits first"));
        Assert.Equal("2", await shop.AskAsync("get visits"));
        Assert.Equal("2", await shop.AskAsync("transfer rent-13"));
        Assert.Equal("1", await shop.AskAsync("transfer rent-12"));
        Assert.Equal("-2", await shop.AskAsync("get checking"));
        await ShopLock.Parse(recorded["lock"]).AssertHeldUntilClosedAsync(shop);
        var term = long.Parse(await shop.AskAsync("term"), CultureInfo.InvariantCulture);
        Assert.InRange(term, long.Parse(recorded["term"], CultureInfo.InvariantCulture) + 1, long.MaxValue);
    }
}
