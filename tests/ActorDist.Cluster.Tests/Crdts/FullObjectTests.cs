using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Text;
using Akka.Actor;
using Akka.Cluster;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

/// <summary>CRDT states above the size limit. Merging concurrent additions can produce them.</summary>
public sealed class FullObjectTests
{
    private const int Limit = 1024;
    private static readonly UniqueAddress Self = new(Address.Parse("akka.tcp://crdts@127.0.0.1:1"), 7);
    private static readonly ChangeContext Here = new(Self, () => default, _ => null, Limit);

    [Theory]
    [InlineData("aw-set")]
    [InlineData("orset")]
    public void An_oversized_set_rejects_additions_and_accepts_removals(string name)
    {
        var type = (ReplicatedDataType)CrdtTypes.Named(name);
        var full = "abc".Aggregate(type.Empty(Self), (set, letter) => type.Change(set, Of("add", letter), Here with { MaxBytes = int.MaxValue }));

        Assert.Equal(CrdtRefusal.TooLarge, Assert.Throws<CrdtRefusedException>(() => type.Change(full, Of("add", 'd'), Here)).Reason);
        Assert.Equal(2, type.Value([type.Change(full, Of("remove", 'a'), Here)]).AsArray().Count);
    }

    [Theory]
    [InlineData(40, 15_000)]
    [InlineData(5, 90_000)]
    public void ATextThatIsRewritten_StaysSmall(int rewrites, int randomBytes)
    {
        var (type, random, here) = ((ReplicatedDataType)CrdtTypes.Named("text"), new Random(1), Here with { MaxBytes = 100_000 });
        var (text, pasted) = (Replicated<ReplicatedText>.Empty, new byte[randomBytes]);
        Edit(0, 0, "kept 🙂");
        var behind = text.State;
        for (var i = 0; i < rewrites; i++)
        {
            random.NextBytes(pasted);
            Edit(2, 0, Convert.ToBase64String(pasted) + "🙂");
            Edit(2, (randomBytes / 3 * 4) + 2, "");
        }

        Assert.InRange(text.EncodedLength, 1, 4000);
        Assert.Equal("kept 🙂", behind.Merge(CrdtEncoding.Decode<ReplicatedText>(text.Encoded)).Value);

        void Edit(int index, int delete, string insert) => text = (Replicated<ReplicatedText>)type.Change(
            text.ResetDelta(), new CrdtChange("edit") { Index = index, Delete = delete, Insert = insert }, here);
    }

    private static CrdtChange Of(string act, char letter) => new(act) { Element = new string(letter, Limit) };
}
