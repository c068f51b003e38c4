using ActorDist.Verification.Histories;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Models.CasRegister.CasRegisterInput,
    ActorDist.Verification.Models.CasRegister.CasRegisterOutput>;

namespace ActorDist.Verification.Tests.Linearizability;

/// <summary>
/// Generates every history of a few operations on one register. Linearizability depends only on which operations ended before others began,
/// which is an interval order. Those correspond one to one to the upper triangular matrices of counts without an empty row or column
/// (Fishburn): the operations in row r and column c are called at time r and return at time c.
/// </summary>
internal static class AllHistories
{
    /// <summary>Each interval order of that many operations once, as the times of their calls and returns.</summary>
    public static IEnumerable<(int Call, int Return)[]> Orders(int operations)
    {
        for (var moments = 1; moments <= operations; moments++)
        {
            var last = moments - 1;
            foreach (var order in Fill(last, 0, 0, operations, []))
            {
                if (Enumerable.Range(0, moments).All(moment => order.Any(each => each.Call == moment) && order.Any(each => each.Return == moment)))
                    yield return order;
            }
        }
    }

    /// <summary>Every history with this order and these kinds of operations. The returned array is reused.</summary>
    public static IEnumerable<Operation[]> Of((int Call, int Return)[] order, IReadOnlyList<Operation> kinds)
    {
        var (chosen, history) = (new int[order.Length], new Operation[order.Length]);
        while (true)
        {
            for (var index = 0; index < order.Length; index++)
            {
                var kind = kinds[chosen[index]];
                history[index] = kind with
                {
                    Process = index,
                    Call = 2 * order[index].Call,
                    Return = kind.Outcome == OperationOutcome.Ok ? (2 * order[index].Return) + 1 : Operation.Never,
                };
            }

            yield return history;
            var next = order.Length - 1;
            while (next >= 0 && chosen[next] == kinds.Count - 1)
                next--;
            if (next < 0)
                yield break;
            chosen[next]++;

            // Operations with the same times are interchangeable, so only ascending kinds are generated.
            for (var index = next + 1; index < order.Length; index++)
                chosen[index] = order[index] == order[index - 1] ? chosen[index - 1] : 0;
        }
    }

    private static IEnumerable<(int Call, int Return)[]> Fill(int last, int call, int @return, int left, (int Call, int Return)[] before)
    {
        if (call > last)
            return left == 0 ? [before] : [];

        // A matrix with an empty row is invalid.
        if (left < last - call || (@return == call && call > 0 && (before.Length == 0 || before[^1].Call != call - 1)))
            return [];
        var (nextCall, nextReturn) = @return < last ? (call, @return + 1) : (call + 1, call + 1);
        return Enumerable.Range(0, left + 1).SelectMany(count =>
            Fill(last, nextCall, nextReturn, left - count, [.. before, .. Enumerable.Repeat((call, @return), count)]));
    }
}
