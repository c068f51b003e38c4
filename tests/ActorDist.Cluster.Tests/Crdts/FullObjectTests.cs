using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Types;
using Akka.Actor;
using Akka.Cluster;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>States that are larger than the limit, as merges leave them of what nodes have added side by side.</summary>
public sealed class FullObjectTests
{
    private const int Limit = 1024;
    private static readonly UniqueAddress Self = new(Address.Parse("akka.tcp://crdts@127.0.0.1:1"), 7);
    private static readonly ChangeContext Here = new(Self, () => default, _ => null, Limit);

    [Theory]
    [InlineData("aw-set")]
    [InlineData("orset")]
    public void ASet_TakesNothingMore_AndCanBeMadeSmaller(string name)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named(name);
        var full = "abc".Aggregate(type.Empty(Self), (set, letter) => type.Change(set, Of("add", letter), Here with { MaxBytes = int.MaxValue }));

        Assert.Equal(CrdtRefusal.TooLarge, Assert.Throws<CrdtRefusedException>(() => type.Change(full, Of("add", 'd'), Here)).Reason);
        Assert.Equal(2, type.Value([type.Change(full, Of("remove", 'a'), Here)]).AsArray().Count);
    }

    private static CrdtChange Of(string act, char letter) => new(act) { Element = new string(letter, Limit) };
}
