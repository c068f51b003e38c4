using ActorDist.Core.Transactions;
using Xunit;
using static ActorDist.Core.Tests.Transactions.IsolationSearch;

namespace ActorDist.Core.Tests.Transactions;

/// <summary>The search must find every anomaly that a level allows, and none that it forbids.</summary>
public sealed class IsolationTests
{
    private const int X = 0;
    private const int Y = 1;
    private static readonly string[] Registers = ["register/x", "register/y"];
    private static readonly string[] WithDirectory = ["register/x", "register/acct/"];

    [Theory]
    [InlineData("dirty write", Isolation.None)]
    [InlineData("aborted read", Isolation.ReadUncommitted, Isolation.ReadUncommitted)]
    [InlineData("circular information flow", Isolation.None)]
    [InlineData("read skew", Isolation.ReadCommitted)]
    [InlineData("lost update", Isolation.ReadCommitted)]
    [InlineData("write skew", Isolation.Snapshot)]
    [InlineData("phantom", Isolation.RepeatableRead)]
    [InlineData("old snapshot", Isolation.Serializable, Isolation.RepeatableRead)]
    public void AnAnomaly_IsPossible_AtTheseLevelsOnly(string anomaly, Isolation first, Isolation last = Isolation.None)
    {
        foreach (var level in Enum.GetValues<Isolation>())
            Assert.True(IsPossible(anomaly, level) == (level >= first && level <= last), $"{anomaly} at {level.Name()}");
    }

    [Theory]
    [InlineData("snapshot", Isolation.Snapshot)]
    [InlineData("Snapshot Isolation", Isolation.Snapshot)]
    [InlineData("READ COMMITTED", Isolation.ReadCommitted)]
    [InlineData("strict_serializable", Isolation.StrictSerializable)]
    public void Common_spellings_of_a_level_are_parsed(string text, Isolation level) => Assert.Equal(level, IsolationLevels.Parse(text));

    [Fact]
    public void An_unknown_level_is_rejected_with_the_list_of_valid_names() => Assert.Equal(
        "isolation must be one of strict-serializable, serializable, repeatable-read, snapshot, read-committed, read-uncommitted, none; it is 'high'",
        Assert.Throws<FormatException>(() => IsolationLevels.Parse("high")).Message);

    private static bool IsPossible(string anomaly, Isolation level) => anomaly switch
    {
        "dirty write" => Search(level, new Plan([], [X, Y]), new Plan([], [X, Y]))
            .Finds(end => end.Value(X).Length == 2 && end.Value(Y).Length == 2 && !string.Equals(end.Value(X), end.Value(Y), StringComparison.Ordinal)),
        "aborted read" => Search(level, new Plan([X], [X, Y]), new Plan([X, Y], []))
            .Finds(end => end.IsAborted(0) && end.IsCommitted(1) && end.Saw(1, X, 0)),
        "circular information flow" => Search(level, new Plan([Y], [X]), new Plan([X], [Y]))
            .Finds(end => AreBothCommitted(end) && end.Saw(0, Y, 1) && end.Saw(1, X, 0)),
        "read skew" => Search(level, new Plan([], [X, Y]), new Plan([X, Y], []))
            .Finds(end => AreBothCommitted(end) && end.Saw(1, X, 0) != end.Saw(1, Y, 0)),
        "lost update" => Search(level, new Plan([X], [X]), new Plan([X], [X]))
            .Finds(end => AreBothCommitted(end) && !end.Saw(0, X, 1) && !end.Saw(1, X, 0)),
        "write skew" => Search(level, new Plan([X, Y], [X]), new Plan([X, Y], [Y])).Finds(HasSkew),
        "phantom" => new IsolationSearch(level, WithDirectory, [new Plan([X, Y], [X]), new Plan([X, Y], [Y])]).Finds(HasSkew),
        _ => Search(level, new Plan([], [X, Y]), new Plan([X, Y], []))
            .Finds(end => AreBothCommitted(end) && end.BeganAfter(1, 0) && !end.Saw(1, X, 0)),
    };

    private static IsolationSearch Search(Isolation level, params Plan[] plans) => new(level, Registers, plans);

    /// <summary>Neither saw the other's write.</summary>
    private static bool HasSkew(End end) => AreBothCommitted(end) && !end.Saw(0, Y, 1) && !end.Saw(1, X, 0);

    private static bool AreBothCommitted(End end) => end.IsCommitted(0) && end.IsCommitted(1);
}
