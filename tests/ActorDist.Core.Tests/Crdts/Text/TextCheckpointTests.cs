using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;
using Xunit;

namespace ActorDist.Core.Tests.Crdts.Text;

public sealed class TextCheckpointTests
{
    [Fact]
    public void Replicas_ThatCompactAtAnyTime_KeepEachCharacterInItsLine_AndConverge() => Assert.All(Enumerable.Range(0, 12), seed =>
    {
        var (random, start) = (new Random(seed), Edited(ReplicatedText.Empty, 9, 0, 0, "\n\n\n"));
        var replicas = Enumerable.Range(1, 3).Select(number => new Replica(OriginOf(number), start)).ToArray();
        Dictionary<char, int> lines = [];
        List<ReplicatedText> sent = [start];
        for (var step = 0; step < 60; step++)
        {
            var replica = replicas[random.Next(3)];
            replica.Take(sent[^random.Next(1, Math.Min(sent.Count, 12) + 1)]);
            var (text, insert) = (replica.State.Value, Unique(step, random));
            var index = random.Next(text.Length + 1);
            var deleted = text.Skip(index).Take(random.Next(3)).TakeWhile(unit => unit != '\n').ToList();
            deleted.ForEach(unit => lines.Remove(unit));
            foreach (var unit in insert)
                lines[unit] = text.AsSpan(0, index).Count('\n');
            var delta = replica.State.Edit(replica.Origin, index, deleted.Count, insert);
            sent.Add(Stored(random.Next(8) == 0 ? replica.State.Merge(delta).Compact() : delta));
            replica.Take(sent[^1]);
            if (random.Next(3) == 0)
                sent.Add(Stored(replica.State));
        }

        for (var i = 0; i < 6; i++)
            replicas[(i + 1) % 3].Take(Stored(replicas[i % 3].State));
        var end = replicas[0].State;
        Assert.All(replicas, replica => Assert.Equal(CrdtEncoding.Encode(end), CrdtEncoding.Encode(replica.State)));
        Assert.Equal(CrdtEncoding.Encode(end), CrdtEncoding.Encode(sent.Aggregate(end, (state, late) => state.Merge(late))));
        Assert.Empty(end.Waiting);
        Assert.Equal(
            lines.Select(pair => (pair.Key, pair.Value)).Order(),
            end.Value.Split('\n').SelectMany((line, number) => line.Select(unit => (unit, number))).Order());
    });

    [Fact]
    public void AHealedPartition_KeepsTheOrderOfBothSides() => Assert.All(Enumerable.Range(0, 30), seed =>
    {
        var (random, start) = (new Random(seed), Edited(ReplicatedText.Empty, 9, 0, 0, "abcdefghijklmnopqrstuvwxyz"));
        ReplicatedText[] sides = [start, start];
        for (var step = 0; step < 20; step++)
        {
            var side = random.Next(2);
            sides[side] = Edited(sides[side], side + 1, random.Next(sides[side].Value.Length - 1), random.Next(3), Unique(step, random));
        }

        var merged = sides[0].Compact().Merge(sides[1]).Value;
        Assert.Equal(merged, sides[1].Merge(sides[0].Compact()).Value);
        Assert.Equal(sides[0].Merge(sides[1]).Value.Order(), merged.Order());
        Assert.All(sides.Select(side => side.Value), seen => Assert.Equal(seen.Intersect(merged), merged.Intersect(seen)));
    });

    [Theory]
    [InlineData(1, 2)]
    [InlineData(2, 1)]
    public void ReplacementsOfAdjacentWords_KeepTheirOrder(int left, int right)
    {
        var start = Edited(ReplicatedText.Empty, 9, 0, 0, "one two");
        Assert.Equal("1 🙂", Edited(start, left, 0, 4, "1 ").Compact().Merge(Edited(start, right, 4, 3, "🙂")).Value);
    }

    [Fact]
    public void ADelta_ThatOvertakesItsCheckpoint_Waits()
    {
        var start = Edited(ReplicatedText.Empty, 1, 0, 0, "a");
        var early = Stored(start.Merge(start.Compact().Edit(OriginOf(2), 1, 0, "b")));
        Assert.Equal(("a", "ab"), (early.Value, early.Merge(start.Compact()).Value));
    }

    [Fact]
    public void AnIdThatWasUsedForTwoTexts_DoesNotFailTheMerge()
    {
        var one = Edited(Edited(ReplicatedText.Empty, 1, 0, 0, "a"), 2, 0, 0, "b").Compact();
        Assert.Equal(3, one.Merge(Edited(ReplicatedText.Empty, 1, 0, 0, "🙂")).Value.Length);
    }

    [Fact]
    public void ATruncatedOrUnknownField_IsRejected()
    {
        var encoded = CrdtEncoding.Encode(Edited(ReplicatedText.Empty, 1, 0, 0, "a").Compact());
        Assert.Throws<FormatException>(() => CrdtEncoding.Decode<ReplicatedText>([.. encoded, 99, 0]));
        Assert.All(Enumerable.Range(1, 20), cut =>
            Assert.Throws<FormatException>(() => CrdtEncoding.Decode<ReplicatedText>(encoded.AsSpan(..^cut))));
    }

    private static Origin OriginOf(int number) => new(default, (ulong)number);

    private static string Unique(int step, Random random) =>
        string.Concat(Enumerable.Range(0x4E00 + (3 * step), random.Next(1, 4)).Select(unit => (char)unit));

    private static ReplicatedText Edited(ReplicatedText text, int origin, int index, int delete, string insert) =>
        text.Merge(text.Edit(OriginOf(origin), index, delete, insert));

    private static ReplicatedText Stored(ReplicatedText text) => CrdtEncoding.Decode<ReplicatedText>(CrdtEncoding.Encode(text));

    /// <summary>A replica with a reader that builds its text and the IDs from the changes.</summary>
    private sealed class Replica(Origin origin, ReplicatedText start)
    {
        private readonly SharedDocument _document = new(1);
        private readonly List<(char Unit, Dot Id)> _read = [];

        public Origin Origin => origin;

        public ReplicatedText State { get; private set; } = start;

        public void Take(ReplicatedText news)
        {
            State = State.Merge(news);
            var change = _document.Follow(State, session: null, []);
            foreach (var splice in change?.Splices ?? [])
            {
                _read.RemoveRange(splice.Index, splice.Deleted);
                _read.InsertRange(splice.Index, splice.Inserted.Select(unit => (unit, default(Dot))));
            }

            foreach (var id in (change?.Inserted ?? []).SelectMany(Each))
            {
                var index = _read.FindIndex(character => character.Id == default);
                _read[index] = (_read[index].Unit, id);
            }

            Assert.True(_read.SequenceEqual(State.Value.Zip(State.Visible.Spans.SelectMany(span => Each(span.Ids)))), "the reader differs");
        }

        private static IEnumerable<Dot> Each((Dot First, int Length) run) =>
            Enumerable.Range(0, run.Length).Select(i => run.First with { Counter = run.First.Counter + (ulong)i });
    }
}
