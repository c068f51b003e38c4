using ActorDist.Verification.Histories;
using ActorDist.Verification.Transactions;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Transactions.Transaction,
    ActorDist.Verification.Transactions.Transaction>;

namespace ActorDist.Verification.Tests.Transactions;

/// <summary>
/// Checks small histories against the definitions of the isolation levels, by brute force. It searches for an order of the transactions
/// (AR) and, if the level needs one, a visibility relation (VIS) that explain every read. The axioms are from Cerone, Bernardi and Gotsman,
/// "A framework for transactional consistency models with atomic visibility" (CONCUR 2015). Levels that are defined by forbidden phenomena
/// (Adya 1999) are checked on the same order. An unanswered transaction may or may not have committed.
/// </summary>
internal static class Definitions
{
    /// <summary>Whether a model allows a history.</summary>
    public static bool Allow(string model, IReadOnlyList<Operation> history)
    {
        var answered = history.Where(each => each.Outcome == OperationOutcome.Ok).ToArray();
        var unanswered = history.Where(each => each.Outcome == OperationOutcome.Unknown).ToArray();
        return Subsets(unanswered).Any(happened => Orders([.. answered, .. happened]).Any(order => new Execution(order).Obeys(model)));
    }

    private static IEnumerable<T[]> Subsets<T>(T[] all) =>
        Enumerable.Range(0, 1 << all.Length).Select(bits => all.Where((_, index) => (bits >> index & 1) == 1).ToArray());

    private static IEnumerable<Operation[]> Orders(Operation[] left) => left.Length == 0
        ? [[]]
        : left.SelectMany((first, index) => Orders([.. left[..index], .. left[(index + 1)..]]).Select(rest => (Operation[])[first, .. rest]));

    /// <summary>Transactions in one order, which is also that of the versions of every object.</summary>
    private sealed class Execution
    {
        private readonly Operation[] _order;
        private readonly List<Observation> _reads = [];
        private readonly ILookup<string, long[]> _lists;
        private readonly bool _isInternal = true;
        private readonly bool _isCommitted = true;

        public Execution(Operation[] order)
        {
            _order = order;
            _lists = order.Where(each => each.Outcome == OperationOutcome.Ok).SelectMany(each => each.Output)
                .Where(step => step.List is not null).ToLookup(step => step.Key, step => step.List!.ToArray(), StringComparer.Ordinal);
            for (var reader = 0; reader < order.Length; reader++)
            {
                if (order[reader].Outcome != OperationOutcome.Ok)
                    continue;
                var steps = order[reader].Output;
                var first = new Dictionary<string, int>(StringComparer.Ordinal);
                for (var step = 0; step < steps.Count; step++)
                {
                    if (steps[step].Function != MicroFunction.Read)
                        continue;
                    var key = steps[step].Key;
                    if (steps[step].List is null)
                    {
                        var value = steps[step].Value;
                        long?[] earlier = [.. Written(steps.Take(step), key)];
                        _isInternal &= earlier.Length == 0 || earlier[^1] == value;
                        if (earlier.Contains(value))
                            continue;
                        var source = Array.FindIndex(order, each => Written(each.Input, key).TakeLast(1).Any(last => last == value));
                        _isCommitted &= value is null || (source >= 0 && source != reader);
                        _isInternal &= first.TryAdd(key, source) | first[key] == source;
                        _reads.Add(new Observation(reader, step, key, source));
                        continue;
                    }

                    long[] list = [.. steps[step].List!];
                    long[] all = [.. Enumerable.Range(0, order.Length).SelectMany(writer => Written(writer, key))];
                    long[] own = [.. Written(steps.Take(step), key)];
                    var endsInOwn = list.AsSpan().EndsWith(own);
                    long[] others = endsInOwn ? list[..^own.Length] : list;

                    // The read must not see only part of another transaction's appends.
                    var place = Enumerable.Range(-1, order.Length + 1).FirstOrDefault(
                        last => (last < 0 || (last != reader && Written(last, key).Any()))
                            && others.SequenceEqual(Enumerable.Range(0, last + 1).Where(writer => writer != reader).SelectMany(writer => Written(writer, key))),
                        -2);
                    _isCommitted &= place > -2 && all.AsSpan().StartsWith(list);
                    _isInternal &= endsInOwn && first.TryAdd(key, place) | first[key] == place;
                    _reads.Add(new Observation(reader, step, key, place));
                }
            }
        }

        public bool Obeys(string model) =>
            model is "read-uncommitted" ? _lists.All(list => ObeysUncommitted(list.Key, [.. list])) : _isCommitted && ObeysCommitted(model);

        /// <summary>The order of the writers must match the reads of a list, unless those contradict each other.</summary>
        private bool ObeysUncommitted(string key, long[][] lists)
        {
            if (lists.Any(list => list.Distinct().Count() < list.Length))
                return false;
            var longest = lists.MaxBy(list => list.Length)!;
            long[] agreed = [.. Enumerable.Range(0, longest.Length + 1).Select(length => longest[..length])
                .Last(start => lists.All(list => start.AsSpan().StartsWith(list) || list.AsSpan().StartsWith(start)))];
            var writers = agreed.Select(value => Array.FindIndex(_order, each => Written(each.Input, key).Contains(value))).Where(writer => writer >= 0).ToArray();
            var later = Enumerable.Range(0, _order.Length).Where(writer => Written(writer, key).Except(agreed).Any());
            return writers.SequenceEqual(writers.Order()) && later.All(writer => writer >= writers.LastOrDefault());
        }

        private bool ObeysCommitted(string model)
        {
            // Write and read dependencies go forward in the order.
            if (_reads.Exists(read => read.Place > read.Reader))
                return false;
            bool[,] sees = Relation((one, other) => _reads.Exists(read => read.Reader == other && read.Place == one));
            bool[,] conflicts = Relation((one, other) => one < other && _order[one].Input.Any(step => Written([step], step.Key).Any() && Written(other, step.Key).Any()));
            var flow = Closure(Relation((one, other) => sees[one, other] || conflicts[one, other]));
            return model switch
            {
                "read-committed" => true,
                "cursor-stability" => !_reads.Exists(read => Missed(read).Any(missed => missed < read.Reader && Written(read.Reader, read.Key).Any())),
                "monotonic-atomic-view" => !_reads.Exists(read => _reads.Exists(
                    before => before.Reader == read.Reader && before.Step < read.Step && Missed(read).Contains(before.Place))),
                "monotonic-view" => !_reads.Exists(read => Missed(read).Any(missed => DependsBefore(read, missed, flow))),
                "consistent-view" or "forward-consistent-view" => !_reads.Exists(read => Missed(read).Any(missed => flow[missed, read.Reader])),
                "repeatable-read" => !_reads.Exists(read => Missed(read).Any(missed => missed < read.Reader)),
                _ => _isInternal && ObeysAxioms(model, sees, conflicts),
            };
        }

        /// <summary>Whether an earlier step of the reader depends on a transaction.</summary>
        private bool DependsBefore(Observation read, int missed, bool[,] flow)
        {
            var steps = _order[read.Reader].Output;
            for (var step = 0; step < read.Step; step++)
            {
                var sources = steps[step].Function == MicroFunction.Read
                    ? _reads.Where(each => each.Reader == read.Reader && each.Step == step && each.Place >= 0).Select(each => each.Place)
                    : Enumerable.Range(0, read.Reader).Where(writer => Written(writer, steps[step].Key).Any());
                if (sources.Any(source => source == missed || flow[missed, source]))
                    return true;
            }

            return false;
        }

        private bool ObeysAxioms(string model, bool[,] sees, bool[,] conflicts)
        {
            var count = _order.Length;
            var pairs = Enumerable.Range(0, count).SelectMany(other => Enumerable.Range(0, other).Select(one => (One: one, Other: other))).ToArray();
            var must = Relation((one, other) => sees[one, other] || MustSee(model, one, other, conflicts));
            if (pairs.Length > 0 && Enumerable.Range(0, count).Any(other => Enumerable.Range(other, count - other).Any(one => must[one, other])))
                return false;
            var free = pairs.Where(pair => !must[pair.One, pair.Other]).ToArray();
            return Subsets(free).Any(chosen =>
            {
                var visible = (bool[,])must.Clone();
                foreach (var (one, other) in chosen)
                    visible[one, other] = true;
                return IsClosed(model, visible) && _reads.TrueForAll(read => !Missed(read).Any(missed => visible[missed, read.Reader]));
            });
        }

        private bool MustSee(string model, int one, int other, bool[,] conflicts) => model switch
        {
            "read-atomic" or "causal-cerone" or "prefix" => false,
            "update-atomic" or "parallel-snapshot-isolation" or "snapshot-isolation" => conflicts[one, other],
            "strong-session-snapshot-isolation" => conflicts[one, other] || IsInSession(one, other),
            "strong-snapshot-isolation" => conflicts[one, other] || IsInSession(one, other) || IsBefore(one, other),
            "serializable" => one < other,
            "strong-session-serializable" => one < other || IsInSession(one, other),
            "strict-serializable" => one < other || IsInSession(one, other) || IsBefore(one, other),
            _ => throw new ArgumentException(model, nameof(model)),
        };

        /// <summary>Whether a transaction's visible set includes everything that this model requires.</summary>
        private bool IsClosed(string model, bool[,] visible)
        {
            if (model is "read-atomic" or "update-atomic")
                return true;
            var isPrefix = model is not ("causal-cerone" or "parallel-snapshot-isolation");
            for (var other = 0; other < _order.Length; other++)
            {
                for (var middle = 0; middle < other; middle++)
                {
                    for (var one = 0; one < middle; one++)
                    {
                        if (visible[middle, other] && (isPrefix || visible[one, middle]) && !visible[one, other])
                            return false;
                    }
                }
            }

            return true;
        }

        private bool IsInSession(int one, int other) =>
            _order[one].Process == _order[other].Process && _order[one].Call < _order[other].Call;

        private bool IsBefore(int one, int other) => _order[one].Outcome == OperationOutcome.Ok && _order[one].Return < _order[other].Call;

        /// <summary>The transactions whose writes a read did not see.</summary>
        private IEnumerable<int> Missed(Observation read) => Enumerable.Range(read.Place + 1, _order.Length - read.Place - 1)
            .Where(writer => writer != read.Reader && Written(writer, read.Key).Any());

        private IEnumerable<long> Written(int writer, string key) => Written(_order[writer].Input, key);

        private static IEnumerable<long> Written(IEnumerable<MicroOperation> steps, string key) => steps
            .Where(step => step.Function != MicroFunction.Read && string.Equals(step.Key, key, StringComparison.Ordinal))
            .Select(step => step.Value!.Value);

        private bool[,] Relation(Func<int, int, bool> holds)
        {
            var relation = new bool[_order.Length, _order.Length];
            for (var one = 0; one < _order.Length; one++)
            {
                for (var other = 0; other < _order.Length; other++)
                    relation[one, other] = one != other && holds(one, other);
            }

            return relation;
        }

        private bool[,] Closure(bool[,] relation)
        {
            for (var middle = 0; middle < _order.Length; middle++)
            {
                for (var one = 0; one < _order.Length; one++)
                {
                    for (var other = 0; other < _order.Length; other++)
                        relation[one, other] |= relation[one, middle] && relation[middle, other];
                }
            }

            return relation;
        }

        /// <summary>A read saw no transaction after position <paramref name="Place"/>. It is -1 if the read saw none.</summary>
        private sealed record Observation(int Reader, int Step, string Key, int Place);
    }
}
