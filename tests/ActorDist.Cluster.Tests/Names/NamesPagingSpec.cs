using System.Text.Json;
using ActorDist.Cluster.Membership;
using ActorDist.Cluster.Names;
using ActorDist.Cluster.Names.Palettes;
using ActorDist.Cluster.Tests.Recipes;
using ActorDist.Cluster.Tests.Registers.Palettes;
using Akka.Actor;
using Xunit;

namespace ActorDist.Cluster.Tests.Names;

public sealed class NamesPagingSpec(RecipeNodes shared) : IClassFixture<RecipeNodes>
{
    [Fact]
    [FullTier]
    public async Task A_name_is_found_behind_many_deleted_keys()
    {
        var node = shared.Nodes["n1"];
        foreach (var batch in Enumerable.Range(0, 2100).Select(i => $"gone-{i}").Chunk(300))
        {
            Assert.All(await Task.WhenAll(batch.Select(name => node.Registers.PutAsync(name, "x"u8.ToArray()))), put => Assert.True(put.IsOk));
            await Task.WhenAll(batch.Select(name => node.Registers.DeleteAsync(name)));
        }

        await node.Registers.PutAsync("gone-not", "x"u8.ToArray());
        Assert.Equal("gone-not", Assert.Single(await new KeyNames(node.Consensus, node.Recipes).ListAsync("register", "gone", 100)));
    }

    [Theory]
    [InlineData("register", "😀")]
    [InlineData("key", "register/😀")]
    public async Task Pages_list_every_name_once_and_say_whether_more_follow(string kind, string prefix)
    {
        var node = shared.Nodes["n1"];
        string[] endings = ["", "a", "b", "\uFF21", "😀", "😁"];
        foreach (var ending in endings)
            await node.Registers.PutAsync($"😀{ending}", "x"u8.ToArray());
        await using var pbm = new CommandLine(new NamesPalette(
            new ExistingNames(new KeyNames(node.Consensus, node.Recipes), node.Part<NodeDirectory>(), null!, node.Part<ActorSystem>())));
        string[] after = [];
        foreach (var (page, expected) in endings.Select(ending => prefix + ending).Chunk(2).Index())
        {
            var response = await pbm.RunAsync(["names", "list", "-k", kind, "-b", prefix, "-n", "2", .. after]);
            Assert.False(response.IsError, response.Msg);
            var data = JsonSerializer.SerializeToElement(response.Data, JsonSerializerOptions.Web);
            Assert.Equal(expected, data.GetProperty("names").Deserialize<string[]>()!, StringComparer.Ordinal);
            Assert.Equal(page < 2, response.Msg.Contains("--after", StringComparison.Ordinal));
            Assert.Equal(page < 2 ? expected[^1] : null, data.GetProperty("next").GetString());
            after = ["--after", expected[^1]];
        }
    }
}
