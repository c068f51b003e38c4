using ActorDist.Lab.Traffic;
using ActorDist.Management.Timelines;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class FaultHistoryTests
{
    private static readonly DateTimeOffset Began = DateTimeOffset.UnixEpoch;

    [Fact]
    public void Downings_and_link_faults_from_pbm_are_told_once_beside_the_logged_commands()
    {
        FaultRecord[] logged = [new(Began.AddSeconds(1), "partition", ["n2"])];
        EventLine[] recorded =
        [
            new(Began.AddSeconds(1.1), "n1", FaultCommands.EventKind, "partition", Detail: "n2 is cut off from n1, n3"),
            new(Began.AddSeconds(26), "n3", "member-down", "n2"),
            new(Began.AddSeconds(25), "n1", "member-down", "n2"),
            new(Began.AddSeconds(30), "n1", FaultCommands.EventKind, "heal"),
            new(Began.AddSeconds(30), "n3", FaultCommands.EventKind, "heal"),
        ];

        var told = FaultHistory.Merge(logged, recorded, Began).Select(each => $"{each.Seconds} {each.What}: {each.Detail}");

        string[] expected =
        [
            "1 fault: n2 was cut off from the others", "25 fault: n2 was downed", "30 repair: the link faults are removed",
        ];
        Assert.Equal(expected, told, StringComparer.Ordinal);
    }
}
