using ActorDist.Verification.Histories;
using ActorDist.Verification.Models;
using ActorDist.Verification.Transactions;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Tests.Transactions;

/// <summary>
/// Small, nearly valid histories of appends and reads. The versions have one order, and some transactions fail or get no reply. A read sees
/// a prefix of a list, which may be too old, too new, or end inside a transaction.
/// </summary>
internal static class RandomHistories
{
    private static readonly string[] Keys = ["x", "y"];

    /// <summary>The history of a seed.</summary>
    /// <param name="seed">Any number.</param>
    /// <param name="isReadAtEnd">Whether a last transaction reads every list, so that the order of all appends is known.</param>
    public static Operation[] Of(int seed, bool isReadAtEnd)
    {
        var random = new Random(seed);
        var count = random.Next(2, isReadAtEnd ? 4 : 5);
        var isDirty = random.Next(6) == 0;
        var outcomes = Enumerable.Range(0, count).Select(_ => random.Next(8) switch
        {
            0 => OperationOutcome.Failed,
            1 => OperationOutcome.Unknown,
            _ => OperationOutcome.Ok,
        }).ToArray();
        var next = 1L;
        var asked = Enumerable.Range(0, count).Select(_ => Enumerable.Range(0, random.Next(1, 4)).Select(_ =>
        {
            var key = Keys[random.Next(Keys.Length)];
            return random.Next(2) == 0 ? MicroOperation.Read(key) : MicroOperation.Append(key, next++);
        }).ToArray()).ToArray();

        // Build the final lists, and record their lengths before each transaction.
        var lists = Keys.ToDictionary(key => key, _ => new List<long>(), StringComparer.Ordinal);
        var before = new Dictionary<(int, string), int>();
        foreach (var transaction in Enumerable.Range(0, count).OrderBy(_ => random.Next()))
        {
            foreach (var key in Keys)
                before[(transaction, key)] = lists[key].Count;
            var isThere = outcomes[transaction] switch
            {
                OperationOutcome.Ok => true,
                OperationOutcome.Failed => isDirty,
                _ => random.Next(2) == 0,
            };
            foreach (var step in asked[transaction].Where(step => isThere && step.Function == MicroFunction.Append))
                lists[step.Key].Add(step.Value!.Value);
        }

        var processes = random.Next(2) == 0 ? count : 2;
        var history = Enumerable.Range(0, count).Select(transaction =>
        {
            var own = Keys.ToDictionary(key => key, _ => new List<long>(), StringComparer.Ordinal);
            var told = asked[transaction].Select(step =>
            {
                if (step.Function == MicroFunction.Append)
                {
                    own[step.Key].Add(step.Value!.Value);
                    return step;
                }

                var list = lists[step.Key];
                var seen = random.Next(3) == 0 ? random.Next(list.Count + 1) : before[(transaction, step.Key)];
                long[] others = [.. list.Take(seen).Where(value => random.Next(40) == 0 || !own[step.Key].Contains(value))];
                return MicroOperation.Read(step.Key, ValueSequence.Of([.. others, .. random.Next(30) == 0 ? [] : own[step.Key]]));
            }).ToArray();

            // A process may run several transactions, one after the other.
            var (process, turn) = (transaction % processes, transaction / processes);
            var call = (10 * turn) + random.Next(5);
            return new Operation(
                "", process, new Transaction(asked[transaction]), new Transaction(told), call, call + random.Next(5), outcomes[transaction]);
        }).ToList();
        if (isReadAtEnd)
        {
            Transaction all = new([.. Keys.Select(key => MicroOperation.Read(key, ValueSequence.Of([.. lists[key]])))]);
            history.Add(new Operation("", 9, all, all, 100, 101, OperationOutcome.Ok));
        }

        return [.. history];
    }
}
