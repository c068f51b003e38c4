using System.Text.Json;
using ActorDist.Harness.Processes;
using Xunit;

namespace ActorDist.SystemTests.MainJob;

/// <summary>What pbm tells a person about scaling requests.</summary>
[Collection(nameof(ThreeNodes))]
public sealed class PbmTablesSpec(ThreeNodes cluster) : ClusterTest(cluster)
{
    [Fact]
    public async Task A_scaling_trace_fits_one_screen_and_expands()
    {
        var node = Cluster.Nodes[0];
        var lines = await TableAsync(node, "autoscale submit -i phased -g phased -c 3 --trace");

        Assert.InRange(lines.Length, 1, 20);
        var writes = lines.Where(cells => cells[0] is "claim" or "decide" or "record").ToArray();
        Assert.Equal("request claimed, group size 3, request executed", string.Join(", ", writes.Select(cells => cells[3])));
        Assert.All(writes, cells => Assert.Matches(@"^[23] \(n\d n\d", cells[4]));
        Assert.Contains(await TableAsync(node, "autoscale submit -i phased-2 -g phased -c 1 --trace-all"), cells => cells[^1] is "fsync");
    }

    [Fact]
    public async Task A_scaling_trace_shows_the_record_even_if_it_starts_after_the_reply()
    {
        // About one record in three does.
        for (var i = 0; i < 12; i++)
        {
            var lines = await TableAsync(Cluster.Nodes[0], $"autoscale submit -i recorded-{i} -g recorded -c 1 --trace");
            Assert.Contains(lines, cells => cells[0] is "record");
        }
    }

    [Fact]
    public async Task A_table_keeps_a_value_in_its_cell()
    {
        await Cluster.PbmAsync(Cluster.Nodes[0], "register", "put", "-k", "cell-a", "-v", "a | b");
        await Cluster.PbmAsync(Cluster.Nodes[0], "register", "put", "-k", "cell-b", "-v", "longer | c");

        var lines = await TableAsync(Cluster.Nodes[0], "register list --prefix cell-");
        Assert.Equal("VALUE, a | b, longer | c", string.Join(", ", lines.Select(cells => cells[2])));
    }

    [Fact]
    public async Task In_a_pipe_a_retry_has_the_same_row_and_a_note_on_standard_error()
    {
        string[] submit = ["n1", "autoscale", "submit", "-i", "piped", "-g", "piped", "-c", "1"];

        var first = await Script.RunAsync("scripts/pbm", Home.Folder, submit);
        var retry = await Script.RunAsync("scripts/pbm", Home.Folder, submit);

        Assert.DoesNotContain("repeat", first.Error + retry.Output, StringComparison.Ordinal);
        Assert.StartsWith("piped | executed | ", retry.Output, StringComparison.Ordinal);
        Assert.Contains("a repeat and was not applied again", retry.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("register put -k headed -v a", "KEY VERSION RESULT", "headed | version 2 | written")]
    [InlineData("quorum put -k cart/headed -v a", "KEY RESULT DOT REPLICAS", "cart/headed | written | ")]
    [InlineData("crdt add -k headed -t aw-set -e a", "KEY TYPE OPERATION VALUE", "headed | aw-set | add | {a}")]
    public async Task A_store_command_has_headers_only_on_a_terminal(string command, string headers, string row)
    {
        Assert.Equal(headers, string.Join(' ', (await TableAsync(Cluster.Nodes[0], command))[0]));
        Assert.StartsWith(row, await Cluster.PbmAsync(Cluster.Nodes[0], command.Split(' ')), StringComparison.Ordinal);
    }

    [Fact]
    [FullTier]
    public async Task After_its_owner_is_killed_a_retry_is_a_repeat_and_a_load_can_be_resent()
    {
        const string RemoveTwo = "autoscale submit -i story-2 -g story -c -2";
        await TableAsync(Cluster.Nodes[0], "autoscale submit -i story-1 -g story -c 6");
        var first = (await TableAsync(Cluster.Nodes[0], RemoveTwo))[1];
        Assert.Equal(("6 -> 4", "executed"), (first[3], first[6]));
        Assert.Equal(first[4], (await TableAsync(Cluster.Nodes[0], "autoscale owner -i story-2"))[1][1]);
        var owner = Cluster.Node(first[5]);
        var survivors = Cluster.Others(owner);
        var before = await LoadedServersAsync(survivors[0]);
        var load = Script.RunAsync("scripts/pbm", Home.Folder, owner.Name, "autoscale", "load", "-n", "300", "-c", "1");
        await Eventually.HoldsAsync(async () => await LoadedServersAsync(survivors[0]) > before, () => "the load has begun");

        await owner.KillAsync(Cancellation);
        await Cluster.MembersBecomeAsync(survivors, survivors, Cancellation);
        await Cluster.ShardHomesWithAsync(survivors, Cancellation);

        var retry = await TableAsync(survivors[0], $"{RemoveTwo} --trace");
        Assert.Equal(("6 -> 4", "repeat, not applied again"), (retry[1][3], retry[1][6]));
        Assert.Equal("check", Assert.Single(retry, cells => cells[0] is "check" or "decide")[0]);
        Assert.Contains(retry, cells => cells[0].StartsWith($"No record from {owner.Name}", StringComparison.Ordinal));
        var lost = await load;
        Assert.Equal(3, lost.ExitCode);
        var resent = await Script.RunAsync("/bin/sh", Home.Folder, "-c", lost.Error.TrimEnd().Split('\n')[^1]);
        Assert.True(resent.ExitCode == 0, resent.ToString());

        // The load adds 1 to 5 servers in turn.
        Assert.Equal(before + 900, await LoadedServersAsync(survivors[0]));
    }

    private async Task<int> LoadedServersAsync(NodeProcess node) =>
        JsonElement.Parse(await Cluster.PbmAsync(node, "--json", "autoscale", "groups", "--long")).EnumerateArray()
            .Where(group => $"{group.GetProperty("name")}".StartsWith("group-", StringComparison.Ordinal))
            .Sum(group => group.GetProperty("desired").GetInt32());

    private async Task<string[][]> TableAsync(NodeProcess node, string command)
    {
        const StringSplitOptions Cells = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;
        var output = await Cluster.PbmAsync(node, ["--format", "table", .. command.Split(' ')]);
        TestContext.Current.TestOutputHelper?.WriteLine(output);
        return [.. output.Split('\n', Cells).Select(line => line.Split("  ", Cells))];
    }
}
