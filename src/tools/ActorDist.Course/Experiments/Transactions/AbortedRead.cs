using ActorDist.Client;
using ActorDist.Core.Transactions;
using ActorDist.Verification.Histories;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>
/// Provokes an aborted read. A racing plain write sometimes aborts a transaction after one register has voted, leaving its value staged for
/// a few milliseconds. A read-uncommitted observer confirms when this happened.
/// </summary>
internal static class AbortedRead
{
    private const string X = "x";
    private const string Y = "y";
    private const int MostRounds = 150;

    /// <summary>The number of staged values that the reader must miss before the test stops early.</summary>
    private const int EnoughChances = 10;

    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(15);

    /// <summary>Returns true if the reader saw an aborted value, false if it missed them all, and null if none was staged.</summary>
    public static async Task<bool?> PlayAsync(Interleaving play, CancellationToken cancellation)
    {
        await play.SetAsync((X, 10), (Y, 20));
        var (chances, end) = (0, Environment.TickCount64 + (long)Longest.TotalMilliseconds);
        for (var round = 1; round <= MostRounds && Environment.TickCount64 < end && !cancellation.IsCancellationRequested; round++)
        {
            var value = 100 + round;
            var (isRefused, seen, stood) = await RoundAsync(play, value);
            if (!isRefused || !stood.Contains(value) && !seen.Contains(value))
                continue;
            play.Say("T1", $"{X} := {value}, {Y} := {value}; {X} votes");
            if (seen.Contains(value))
                play.Say("T2", $"reads {X} = {value}");
            play.Say("T3", $"{Y} := 20");
            play.Say("T1", $"refused: {Y} has changed");
            if (seen.Contains(value))
                return true;
            play.Say("T2", $"has read {X} = {string.Join(", ", seen)} meanwhile");
            if (++chances == EnoughChances)
                return false;
        }

        return chances > 0 ? false : null;
    }

    private static async Task<(bool IsRefused, IReadOnlySet<long> Seen, IReadOnlySet<long> Stood)> RoundAsync(Interleaving play, long value)
    {
        var (x, y, writer) = (play.Register(X), play.Register(Y), play.Client("n1"));
        var read = await writer.TransactAsync(new Transaction { Then = [Step.Get(y)] }, CancellationToken.None);
        if (read.Outcome != OperationOutcome.Ok)
            return (false, new SortedSet<long>(), new SortedSet<long>());
        Step[] writes = [Step.Put(x, Interleaving.Text(value)), Step.Put(y, Interleaving.Text(value))];
        var transaction = writer.TransactAsync(new Transaction { Then = writes, Read = read.Steps }, CancellationToken.None);
        var seen = play.LookAsync("n2", X, play.Level, transaction);

        // At read uncommitted, the observer is also the reader. A second reader could miss the staged value by chance.
        var stood = play.Level == Isolation.ReadUncommitted ? seen : play.LookAsync("n2", X, Isolation.ReadUncommitted, transaction);
        await play.Client("n3").TransactAsync(
            new Transaction { Then = [Step.Put(y, "20")], Isolation = Isolation.None.Name() }, CancellationToken.None);
        return ((await transaction).IsOutdated, await seen, await stood);
    }
}
