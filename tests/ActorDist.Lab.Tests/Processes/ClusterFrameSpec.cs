using ActorDist.Harness.Clients;
using ActorDist.Lab.LocalDashboard;
using ActorDist.Management.Timelines;
using Xunit;

namespace ActorDist.Lab.Tests.Processes;

/// <summary>What the local dashboard concludes from the nodes' answers.</summary>
public sealed class ClusterFrameSpec
{
    /// <summary>Each word is one node's view of n1 to n3: U is up, ? is suspected, L is leaving, and - is not a member.</summary>
    [Theory]
    [InlineData("UUU UUU UUU", "up up up")]
    [InlineData("U?? ?UU ?UU", "unreachable up up")]
    [InlineData("UUU -UU -UU", "unreachable up up")]
    [InlineData("U-- --- ---", "up starting starting")]
    [InlineData("UUU ULU UUU", "up leaving up")]
    public void The_larger_side_decides_the_state_of_a_node(string words, string expected)
    {
        var views = words.Split(' ').Index().ToDictionary(each => $"n{each.Index + 1}", each => View(each.Item), StringComparer.Ordinal);
        Assert.Equal(expected, string.Join(' ', views.Keys.Select(name => ClusterFrame.StateOf(name, views))));
    }

    [Theory]
    [InlineData("dead", "", "kill", 1, "")]
    [InlineData("dead", "", "kill", 60, "ended")]
    [InlineData("dead", "", "resume", 1, "ended")]
    [InlineData("up", "n1>n2", "partition", 60, "")]
    public void Snapshots_add_only_node_exits_that_the_log_lacks(string state, string cut, string logged, int secondsAgo, string expected)
    {
        FaultRecord[] log = [new(DateTimeOffset.UnixEpoch.AddSeconds(-secondsAgo), logged, ["n1"])];
        Assert.Equal(expected, string.Concat(UnloggedFaults.Between(Frame("up", ""), Frame(state, cut), log).Select(step => step.Kind)));
    }

    private static ClusterFrame Frame(string state, string cut) => new(0, Map("n1", state), Map("0", "n1"), [], Map(cut, "cut"));

    private static Dictionary<string, string> Map(string key, string value) =>
        key is "" ? new(StringComparer.Ordinal) : new(StringComparer.Ordinal) { [key] = value };

    private static MembersView View(string word)
    {
        var members = word.Select((mark, i) => (Name: $"n{i + 1}", Mark: mark)).Where(each => each.Mark != '-').ToList();
        return new MembersView(
            "",
            [.. members.Select(each => new MemberView(each.Name, each.Name, "1", each.Mark == 'L' ? "Leaving" : "Up"))],
            [.. members.Where(each => each.Mark == '?').Select(each => new UnreachableView(each.Name, each.Name))]);
    }
}
