using ActorDist.Core.Clocks;
using ActorDist.Core.Crdts;
using ActorDist.Core.Crdts.Documents;
using ActorDist.Core.Crdts.Text;
using ActorDist.Core.StateMachines.Encoding;
using Xunit;

namespace ActorDist.Core.Tests.Crdts.Text;

public sealed class TextOverlayTests
{
    [Fact]
    public void Replicas_ThatFreezeAtAnyTime_AgreeOnOneOrder_AndSplitNoWord() => Assert.All(Enumerable.Range(0, 6), Simulate);

    [Fact]
    [FullTier]
    public void Replicas_AgreeOnOneOrder_ForManySeeds() => Assert.All(Enumerable.Range(6, 300), Simulate);

    [Theory]
    [InlineData(1, 2, null)]
    [InlineData(2, 1, null)]
    [InlineData(1, 2, 0)]
    [InlineData(2, 1, 0)]
    public void Replacements_KeepTheirPlaces(int left, int right, int? maxRuns)
    {
        var start = Edited(ReplicatedText.Empty, 9, 0, 0, "one two three", maxRuns);
        var outer = Edited(Edited(Edited(Edited(start, left, 8, 5, "3"), left, 0, 3, "1"), left, 1, 1, ""), left, 4, 1, "");
        Assert.Equal("123", outer.Merge(Edited(start, right, 4, 3, "2", maxRuns)).Value);
        Assert.Equal("1 🙂", Edited(start, left, 0, 4, "1 ").Merge(Edited(start, right, 4, 9, "🙂", maxRuns)).Value);
    }

    [Theory]
    [InlineData("random", 1)]
    [InlineData("random", 3)]
    [InlineData("same word", 1)]
    [InlineData("same word", 3)]
    [InlineData("append", 1)]
    [InlineData("append", 3)]
    [InlineData("prepend", 1)]
    [InlineData("prepend", 3)]
    public void Rewriting_DoesNotGrowTheState(string pattern, int authors)
    {
        var (random, text) = (new Random(1), Edited(ReplicatedText.Empty, 9, 0, 0, new string('.', 40)));
        for (var i = 0; i < 200; i++)
        {
            var author = 1 + random.Next(authors);
            text = pattern switch
            {
                "random" => Edited(text, author, random.Next(36), 5, "words"),
                "same word" => Edited(text, author, 20, 5, "words"),
                "append" => Edited(Edited(text, author, 40, 0, "words"), author, 0, 5, ""),
                _ => Edited(Edited(text, author, 0, 0, "words"), author, 40, 5, ""),
            };
        }

        // Compression would hide a regular chain of anchors.
        var overlay = ((IHasAddedFields<ReplicatedText>)text).Added[AddedField.TextOverlay];
        Assert.InRange(OverlayEncoding.Decode(overlay.Span).Runs.Length, 1, 60);
    }

    [Fact]
    public void DeletingFrozenText_DropsItsContent()
    {
        var start = Edited(ReplicatedText.Empty, 1, 0, 0, "a secret🙂!", maxRuns: null);
        var stored = Stored(Edited(start, 2, 1, 9, ""));
        Assert.Equal(("a!", "a         !"), (start.Merge(stored).Value, stored.Known.ToDocument(default).ToString()));
    }

    [Theory]
    [InlineData(3, 0)]
    [InlineData(0, 3)]
    [InlineData(1, 0)]
    public void AnInvalidRange_IsRejected(int index, int delete) =>
        Assert.ThrowsAny<ArgumentException>(() => Edited(Edited(ReplicatedText.Empty, 1, 0, 0, "🙂"), 1, index, delete, "x"));

    [Fact]
    public void AnIdThatWasUsedForTwoTexts_DoesNotFailTheMerge()
    {
        var one = Edited(Edited(ReplicatedText.Empty, 1, 0, 0, "a"), 2, 0, 0, "b");
        Assert.Equal(3, Stored(one.Merge(Edited(ReplicatedText.Empty, 1, 0, 0, "🙂", maxRuns: null))).Value.Length);
    }

    [Fact]
    public void ATruncatedOrUnknownField_IsRejected()
    {
        var encoded = CrdtEncoding.Encode(Edited(ReplicatedText.Empty, 1, 0, 0, "a"));
        Assert.Throws<FormatException>(() => CrdtEncoding.Decode<ReplicatedText>([.. encoded, 99, 0]));
        Assert.All(Enumerable.Range(1, 20), cut =>
            Assert.Throws<FormatException>(() => CrdtEncoding.Decode<ReplicatedText>(encoded.AsSpan(..^cut))));
    }

    /// <summary>Four replicas type unique characters into a short text. Deltas and states arrive late, twice or never.</summary>
    private static void Simulate(int seed)
    {
        var random = new Random(seed);
        var replicas = Enumerable.Range(1, 4).Select(number => new Replica(OriginOf(number))).ToArray();
        List<ReplicatedText> sent = [ReplicatedText.Empty];
        var (screens, words, alive) = (new HashSet<string>(StringComparer.Ordinal), new List<Word>(), new HashSet<char>());
        for (var unit = '\u4E00'; unit < '\u4E60'; unit++)
        {
            var replica = replicas[random.Next(4)];
            replica.Take(sent[^random.Next(1, Math.Min(sent.Count, 12) + 1)]);
            var text = replica.State.Value;
            var (index, delete) = (replica.Word?.Caret(text) ?? -1, 0);
            if (index < 0 || random.Next(3) == 0)
            {
                words.Add(replica.Word = new Word(isBackward: random.Next(3) == 0));
                index = random.Next(text.Length + 1);
                delete = Math.Min(random.Next(5), text.Length - index);
            }

            alive.Add(unit);
            alive.ExceptWith(text.Substring(index, delete));
            var freezes = random.Next(1 + (seed % 3 * 12)) == 0;
            sent.Add(Stored(replica.State.Edit(replica.Origin, index, delete, $"{unit}", freezes ? 0 : null)));
            replica.Take(sent[^1]);
            replica.Word!.Add(unit, text[Math.Max(index - 1, 0)..Math.Min(index + 1, text.Length)], replica.State.IsFrozen);
            Assert.Equal(text.Remove(index, delete).Insert(index, $"{unit}"), replica.State.Value);
            screens.UnionWith([text, replica.State.Value]);
            if (random.Next(2) == 0)
                sent.Add(Stored(replica.State));
        }

        var end = MergeInAnyOrder(sent, random, screens);
        Assert.Equal(CrdtEncoding.Encode(end), CrdtEncoding.Encode(MergeInAnyOrder(replicas.Select(each => each.State), random, screens)));
        Assert.Equal(alive.Order(), end.Value.Order());
        var pairs = screens.SelectMany(screen => screen.SelectMany((one, i) => screen[(i + 1)..].Select(next => (one, next)))).ToHashSet();
        Assert.DoesNotContain(pairs, pair => pairs.Contains((pair.next, pair.one)));
        Assert.All(words, word => word.AssertWhole(screens, words));
    }

    private static ReplicatedText MergeInAnyOrder(IEnumerable<ReplicatedText> states, Random random, HashSet<string> screens)
    {
        var rest = states.OrderBy(_ => random.Next()).ToList();
        while (rest.Count > 1)
        {
            var i = random.Next(rest.Count - 1);
            rest[i] = rest[i].Merge(rest[i + 1]);
            rest.RemoveAt(i + 1);
            screens.Add(rest[i].Value);
        }

        return rest[0];
    }

    private static Origin OriginOf(int number) => new(default, (ulong)number);

    private static ReplicatedText Edited(ReplicatedText text, int origin, int index, int delete, string insert, int? maxRuns = 0) =>
        text.Merge(text.Edit(OriginOf(origin), index, delete, insert, maxRuns));

    private static ReplicatedText Stored(ReplicatedText text) => CrdtEncoding.Decode<ReplicatedText>(CrdtEncoding.Encode(text));

    /// <summary>Characters that one replica typed in a row.</summary>
    private sealed class Word(bool isBackward)
    {
        private readonly List<char> _units = [];
        private readonly HashSet<char> _neighbours = [];
        private int _firstChecked;

        public int Caret(string text) => text.IndexOf(_units[^1], StringComparison.Ordinal) is >= 0 and var last
            ? last + (isBackward ? 0 : 1)
            : -1;

        public void Add(char unit, string neighbours, bool isInOverlay)
        {
            // A history also attaches characters to deleted neighbours, which no screen shows. The check starts at its last character.
            if (!isInOverlay)
                _firstChecked = _units.Count;
            _units.Add(unit);
            _neighbours.UnionWith(neighbours);
        }

        /// <summary>Another word may be inside this one only if it was typed next to a part of it, or next to such a word.</summary>
        public void AssertWhole(IEnumerable<string> screens, List<Word> words)
        {
            var (own, inside) = (_units[_firstChecked..].ToArray(), _units.ToHashSet());
            while (words.Find(word => word._neighbours.Overlaps(inside) && !inside.Contains(word._units[0])) is { } later)
                inside.UnionWith(later._units);
            Assert.DoesNotContain(screens, screen =>
                screen.IndexOfAny(own) is >= 0 and var first && !inside.IsSupersetOf(screen[first..screen.LastIndexOfAny(own)]));
        }
    }

    /// <summary>A replica with a reader that builds its text and the IDs from the changes.</summary>
    private sealed class Replica(Origin origin)
    {
        private readonly SharedDocument _document = new(1);
        private readonly List<(char Unit, Dot Id)> _read = [];

        public Origin Origin => origin;

        public ReplicatedText State { get; private set; } = ReplicatedText.Empty;

        public Word? Word { get; set; }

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
