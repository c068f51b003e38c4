using ActorDist.Core.Transactions;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>The transaction anomalies of Adya, Berenson and Hermitage, each with an interleaving that provokes it.</summary>
internal static class Anomalies
{
    private const string X = "x";
    private const string Y = "y";

    /// <summary>A register that counts the registers under its prefix.</summary>
    private const string Directory = "accounts/";

    private const int Tries = 5;

    /// <summary>Writes are buffered until commit, so some anomalies need two commits to race. This is the number of tries.</summary>
    private const int Rounds = 10;

    private static readonly Anomaly[] Each =
    [
        new Anomaly(
            "dirty-write",
                "Dirty write (G0): without isolation, two transactions can leave a mix of their writes. Every other level prevents it.",
            Isolation.None, Isolation.None, DirtyWriteAsync),
        new Anomaly(
            "aborted-read", "Aborted read (G1a): read uncommitted can see a write of a transaction that later aborts. No other level does.",
            Isolation.ReadUncommitted, Isolation.ReadUncommitted, AbortedRead.PlayAsync),
        new Anomaly(
            "intermediate-read", "Intermediate read (G1b): without isolation, a reader can see a value that its writer overwrites before "
                + "committing. Every other level prevents it.",
            Isolation.None, Isolation.None, IntermediateReadAsync),
        new Anomaly(
            "circular-reads", "Circular information flow (G1c): without isolation, two transactions can each read the other's write. "
                + "Every other level prevents it.",
            Isolation.None, Isolation.None, CircularReadsAsync),
        new Anomaly(
            "read-skew", "Read skew (G-single): at read committed and below, a reader can see one register before a transaction and "
                + "another after it. Stronger levels prevent it.",
            Isolation.ReadCommitted, Isolation.None, ReadSkewAsync),
        new Anomaly(
            "txn-lost-update", "Lost update (P4): at read committed and below, two transactions can both update a value that they read. "
                + "Stronger levels reject the second.",
            Isolation.ReadCommitted, Isolation.None, LostUpdateAsync),
        new Anomaly(
            "write-skew", "Write skew (G2-item): at snapshot isolation and below, two transactions can commit although each read a value "
                + "that the other changed. Stronger levels reject one.",
            Isolation.Snapshot, Isolation.None, WriteSkewAsync),
        new Anomaly(
            "phantom", "Phantom: at repeatable read and below, a transaction can commit although a new register appeared in a list that "
                + "it read. Serializable levels reject it.",
            Isolation.RepeatableRead, Isolation.None, PhantomAsync),
        new Anomaly(
            "old-snapshot", "Stale read: serializable and repeatable read can return a value that was overwritten before the reader "
                + "started. Strict serializable and the other levels do not.",
            Isolation.Serializable, Isolation.RepeatableRead, OldSnapshotAsync),
    ];

    /// <summary>One experiment per anomaly, most severe first, and one that runs them all.</summary>
    public static IReadOnlyList<IExperiment> All { get; } = [.. Each, new IsolationTable(Each)];

    private static async Task<bool?> DirtyWriteAsync(Interleaving play, CancellationToken cancellation)
    {
        for (var round = 0; round < Rounds; round++)
        {
            await play.SetAsync((X, 10), (Y, 20));
            var (one, two) = (play.Begin("T1", "n1"), play.Begin("T2", "n2"));
            await one.WriteAsync(X, 11);
            await two.WriteAsync(Y, 22);
            await two.WriteAsync(X, 12);
            await one.WriteAsync(Y, 21);
            await Task.WhenAll(one.CommitAsync(), two.CommitAsync());
            if (await play.EndAsync(X, Y) is not ([11, 21] or [12, 22]))
                return true;
        }

        return false;
    }

    private static async Task<bool?> IntermediateReadAsync(Interleaving play, CancellationToken cancellation)
    {
        for (var round = 0; round < Rounds; round++)
        {
            await play.SetAsync((X, 10));
            var one = play.Begin("T1", "n1");
            await one.WriteAsync(X, 101);
            var early = await play.Begin("T2", "n2").ReadAsync(X);
            await one.WriteAsync(X, 11);
            var late = await play.LookAsync("n2", X, play.Level, one.CommitAsync());
            play.Say("T2", $"has read {X} = {string.Join(", ", late)} meanwhile");
            if (early == 101 || late.Contains(101))
                return true;
        }

        return false;
    }

    private static async Task<bool?> CircularReadsAsync(Interleaving play, CancellationToken cancellation)
    {
        for (var round = 0; round < Rounds; round++)
        {
            await play.SetAsync((X, 10), (Y, 20));
            var (one, two) = (play.Begin("T1", "n1"), play.Begin("T2", "n2"));
            await one.WriteAsync(X, 11);
            await two.WriteAsync(Y, 22);
            if (await Task.WhenAll(one.CommitAndReadAsync(Y), two.CommitAndReadAsync(X)) is [22, 11])
                return true;
        }

        return false;
    }

    private static async Task<bool?> ReadSkewAsync(Interleaving play, CancellationToken cancellation)
    {
        await play.SetAsync((X, 10), (Y, 20));
        var (one, two) = (play.Begin("T1", "n1"), play.Begin("T2", "n2"));
        var x = await two.ReadAsync(X);
        await one.WriteAsync(X, 12);
        await one.WriteAsync(Y, 18);
        if (!await one.CommitAsync())
            return null;
        var y = await two.ReadAsync(Y);
        if (y is null)
            (x, y) = (await two.ReadAsync(X), await two.ReadAsync(Y));
        await two.CommitAsync();
        return x + y != 30;
    }

    private static async Task<bool?> LostUpdateAsync(Interleaving play, CancellationToken cancellation)
    {
        await play.SetAsync((X, 10));
        var (one, two) = (play.Begin("T1", "n1"), play.Begin("T2", "n2"));
        var (seenByOne, seenByTwo) = (await one.ReadAsync(X), await two.ReadAsync(X));
        await one.WriteAsync(X, seenByOne!.Value + 1);
        var isFirstDone = await one.CommitAsync();
        await two.WriteAsync(X, seenByTwo!.Value + 1);
        var areBothDone = await two.CommitAsync() & isFirstDone;
        return isFirstDone ? areBothDone && await play.EndAsync(X) is [11] : null;
    }

    private static async Task<bool?> WriteSkewAsync(Interleaving play, CancellationToken cancellation)
    {
        await play.SetAsync((X, 10), (Y, 20));
        var (one, two) = (play.Begin("T1", "n1"), play.Begin("T2", "n2"));
        await one.ReadAsync(X);
        await one.ReadAsync(Y);
        await two.ReadAsync(X);
        await two.ReadAsync(Y);
        await one.WriteAsync(X, 11);
        await two.WriteAsync(Y, 21);
        // Report an inconclusive result if the first commit fails. Otherwise a store that rejects every commit would pass.
        return await one.CommitAsync() ? await two.CommitAsync() : null;
    }

    /// <summary>T1 counts the accounts and stores the count. Meanwhile T2 reads the stored count and opens another account.</summary>
    private static async Task<bool?> PhantomAsync(Interleaving play, CancellationToken cancellation)
    {
        await play.SetAsync((X, 0), (Directory, 2));
        var (one, two) = (play.Begin("T1", "n1"), play.Begin("T2", "n2"));
        var names = await one.ReadAsync(Directory);
        await one.ReadAsync(X);
        await two.ReadAsync(X);
        await two.WriteAsync(Directory, (await two.ReadAsync(Directory))!.Value + 1);
        await two.WriteAsync($"{Directory}new", 0);
        var isOpened = await two.CommitAsync();
        await one.WriteAsync(X, names!.Value);
        return isOpened ? await one.CommitAsync() : null;
    }

    /// <summary>
    /// Some levels let a node answer from a recent snapshot. Tries several times, because the snapshot may expire on a slow machine.
    /// </summary>
    private static async Task<bool?> OldSnapshotAsync(Interleaving play, CancellationToken cancellation)
    {
        for (var number = 1; number <= Tries; number++)
        {
            var x = number == 1 ? X : $"{X}{number}";
            await play.SetAsync((x, 10));
            await play.Begin("T0", "n2").ReadAsync(x);
            var one = play.Begin("T1", "n1");
            await one.WriteAsync(x, 11);
            await one.CommitAsync();
            if (await play.Begin("T2", "n2").ReadAsync(x) == 10)
                return true;
        }

        return false;
    }
}
