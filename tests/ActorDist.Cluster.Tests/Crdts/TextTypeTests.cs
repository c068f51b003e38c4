using ActorDist.Cluster.Crdts;
using ActorDist.Cluster.Crdts.Replication;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Text;
using Akka.Actor;
using Akka.Cluster;
using Xunit;

namespace ActorDist.Cluster.Tests.Crdts;

public sealed class TextTypeTests
{
    private static readonly TextType Type = new();
    private static readonly UniqueAddress Self = new(Address.Parse("akka.tcp://crdts@127.0.0.1:1"), -7);
    private static readonly ChangeContext Here = new(Self, () => default, _ => null, 1024);
    private static readonly ChangeContext Restarted = Here with { Node = new UniqueAddress(Self.Address, 8) };

    [Fact]
    public void AShortText_NeverFillsUp() => Rewrite(Here, length: 80, replacements: 500);

    [Fact]
    [FullTier]
    public void AShortText_NeverFillsTheDefaultLimit() => Rewrite(Here with { MaxBytes = 128 * 1024 }, length: 2000, replacements: 20_000);

    [Fact]
    public void DeletedPastes_AreNotKeptInMemory()
    {
        var (text, here) = (Replicated<ReplicatedText>.Empty, Here with { MaxBytes = 128 * 1024 });
        for (var i = 0; i < 30; i++)
            text = Edit(Edit(text, here, 0, 0, new string('x', 20_000)), here, 0, 20_000, "");

        Assert.InRange(text.State.Known.ToDocument(default).Operations, 0, 300_000);
    }

    [Fact]
    public void AFullText_AcceptsSmallDeletions()
    {
        var text = Edit(Replicated<ReplicatedText>.Empty, Here, 0, 0, "abcde");
        var full = Here with { MaxBytes = text.EncodedLength };

        Assert.Equal("ace", Edit(Edit(text, full, 1, 1, ""), full, 2, 1, "").State.Value);
        Assert.Equal(CrdtRefusal.TooLarge, Assert.Throws<CrdtRefusedException>(() => Edit(text, full, 1, 0, "x")).Reason);
    }

    [Fact]
    public void A_stored_text_that_its_history_has_filled_accepts_edits_again()
    {
        var random = new Random(1);
        var text = Edit(Replicated<ReplicatedText>.Empty, Here, 0, 0, new string('.', 30));
        while (text.EncodedLength < Here.MaxBytes)
        {
            var unfrozen = text.State.Merge(text.State.Edit(NodeOrigin.Of(Self), random.Next(26), 5, "words"));
            text = new Replicated<ReplicatedText>(unfrozen, [], CrdtEncoding.Encode(unfrozen).Length);
        }

        for (var i = 0; i < 100; i++)
            text = Edit(text, Here, random.Next(26), 5, "words");

        Assert.InRange(text.EncodedLength, Here.MaxBytes, Here.MaxBytes * 3 / 2);
    }

    [Fact]
    public void A_stored_text_with_many_editors_accepts_another()
    {
        var all = new TextDocument(default);
        for (var editor = (uint)TextDocument.MaxOrigins * 3 / 4; editor > 0; editor--)
        {
            var own = new TextDocument(IdOf(editor).Origin);
            own.Insert(0, "x");
            all.Apply(own.Encode());
        }

        var text = new Replicated<ReplicatedText>(ReplicatedText.Delta(all.Encode()), [], encodedLength: 0);
        Assert.Equal('y', Edit(text, Here with { MaxBytes = 128 * 1024 }, 0, 0, "y", IdOf(0)).State.Value[0]);
    }

    [Fact]
    public void AnInsertion_ThatReachedAPeerButNotTheDisk_IsThereOnceAfterItsResend() => Assert.All(Enumerable.Range(0, 20), seed =>
    {
        var random = new Random(seed);
        var disk = Edit(Replicated<ReplicatedText>.Empty, Here, 0, 0, "abc");
        var (index, deleted) = (random.Next(4), random.Next(3));
        var peer = Edit(Edit(disk, Here, index, 0, "XY", IdOf(1)), Here, index, deleted, "");
        var resent = Edit(Edit(disk, Restarted, index, 0, "XY"), Restarted, index + (2 * random.Next(2)), 0, "XY", IdOf(1));

        var merged = peer.Merge(resent).State.Value;
        Assert.Equal(merged, resent.Merge(peer).State.Value);
        Assert.Equal(CrdtEncoding.Encode(peer.Merge(resent).State), CrdtEncoding.Encode(resent.Merge(peer).State));
        Assert.Matches($"^{"abc".Insert(index, $"({"XY"[deleted..]}XY|XY{"XY"[deleted..]})")}$", merged);
    });

    [Fact]
    public void AnIdAfterAGap_IsRejected() => Assert.Equal(CrdtRefusal.Conflict, Assert.Throws<CrdtRefusedException>(
        () => Edit(Replicated<ReplicatedText>.Empty, Here, 0, 0, "x", IdOf(1) with { Counter = 2 })).Reason);

    [Fact]
    [FullTier]
    public void A_text_accepts_250_editors_and_attributes_their_edits_to_their_node()
    {
        var text = Replicated<ReplicatedText>.Empty;
        for (var editor = 1U; editor <= 250; editor++)
            text = Edit(Edit(text, Here, 0, 0, "x", IdOf(editor)), Here, 0, 1, "");

        Assert.Equal(500UL, Type.Progress(text)[Self]);
    }

    private static void Rewrite(ChangeContext context, int length, int replacements)
    {
        var (random, expected) = (new Random(1), new string('.', length));
        var text = Edit(Replicated<ReplicatedText>.Empty, context, 0, 0, expected + "|");
        var offline = Edit(text, Restarted, length + 1, 0, "typed offline");
        for (var i = 0; i < replacements; i++)
        {
            var (index, word) = (random.Next(length - 4), $"{random.Next(10_000, 100_000)}");
            (text, expected) = (Edit(text, context, index, 5, word), expected.Remove(index, 5).Insert(index, word));
        }

        Assert.Equal(expected + "|typed offline", offline.Merge(text).State.Value);
    }

    private static Dot IdOf(uint editor) => new(NodeOrigin.Author(Self, editor), 1);

    private static Replicated<ReplicatedText> Edit(
        Replicated<ReplicatedText> text, ChangeContext context, int index, int delete, string insert, Dot? id = null)
    {
        var change = new CrdtChange("edit") { Index = index, Delete = delete, Insert = insert, FirstId = id };
        return text.Merge((Replicated<ReplicatedText>)Type.Change(text, change, context)).ResetDelta();
    }
}
