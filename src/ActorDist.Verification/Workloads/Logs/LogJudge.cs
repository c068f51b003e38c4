using System.Runtime.InteropServices;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using Operation = ActorDist.Verification.Histories.Operation<
    ActorDist.Verification.Workloads.Logs.LogInput,
    ActorDist.Verification.Workloads.Logs.LogOutput>;

namespace ActorDist.Verification.Workloads.Logs;

/// <summary>
/// Checks append-only logs for the anomalies of Jepsen's Kafka workload. Each message must have one offset, and consumers must advance
/// without skipping known messages. An acknowledged message that no poll returned is a violation if consumers skipped it or the final poll
/// was empty. Otherwise the verdict is unknown.
/// </summary>
internal sealed class LogJudge
{
    private const string Property = "log";

    /// <summary>Checks a history in which every message is sent once to its log.</summary>
    public Judgement Judge(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        var size = HistorySize.Of(operations);
        Operation[] inOrder = [.. operations.OrderBy(each => each.Call)];
        var sends = new Dictionary<(string Key, long Value), Operation>();
        foreach (var send in inOrder.Where(each => each.Input.Function == LogFunction.Send))
        {
            if (!sends.TryAdd((send.Input.Key!, send.Input.Value!.Value), send))
            {
                return Judgement.Undecided(
                    Property, UnknownReason.NotJudgeable,
                        $"Undecided: {send.Input.Value} was sent twice to \"{send.Input.Key}\", and this checker requires unique "
                        + "values.", size);
            }
        }

        var places = new LogPlaces();
        var polled = inOrder.Where(IsAnsweredPoll).SelectMany(poll => poll.Output.Entries).ToHashSet();
        Operation[] unseen = [.. sends.Values.Where(send => send.Outcome == OperationOutcome.Ok && !send.Output.Entries.All(polled.Contains))];
        var found = FindMisplaced(inOrder, sends, places) ?? FindWrongOrder(inOrder, places) ?? FindLost(inOrder, places)
            ?? FindUnseen(inOrder, unseen);
        if (found is { } wrong)
            return Judgement.Violated(Property, wrong.Anomaly, $"Process {wrong.Witness[^1].Process} got an impossible reply: {wrong.Why}.", [.. wrong.Witness.Distinct().Select(Shown)], size);
        if (unseen.Length > 0)
        {
            return Judgement.Undecided(
                Property, UnknownReason.NothingTested, $"Undecided: {unseen.Length} acknowledged messages were never polled. Poll every log to its end.", size);
        }

        var read = inOrder.Where(IsAnsweredPoll).Sum(poll => poll.Output.Entries.Count);
        return read == 0
            ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no message was read.", size)
            : Judgement.Held(Property, $"Polls returned {read} messages in order, including every acknowledged one.", size);
    }

    /// <summary>Finds a message that was never sent, a message at two offsets, or two messages at one offset.</summary>
    private static Finding? FindMisplaced(Operation[] operations, Dictionary<(string Key, long Value), Operation> sends, LogPlaces places)
    {
        foreach (var operation in operations.Where(each => each.Outcome == OperationOutcome.Ok))
        {
            foreach (var entry in operation.Output.Entries)
            {
                if (!sends.TryGetValue((entry.Key, entry.Value), out var send) || send.Call > operation.Return)
                    return new Finding("garbage-read", [operation], $"it read {entry}, which was never sent");
                if (send.Outcome == OperationOutcome.Failed)
                    return new Finding("aborted-read", [send, operation], $"it read {entry}, whose send certainly failed");
                if (places.Add(entry, operation) is { } conflict)
                {
                    return new Finding(
                        conflict.Entry.Offset == entry.Offset ? "inconsistent-offsets" : "duplicate",
                        [conflict.By, operation],
                        $"it observed {entry}, but another operation observed {conflict.Entry}");
                }
            }
        }

        return null;
    }

    /// <summary>Checks that each process's offsets increase and its polls skip nothing. An assign resets the poll positions.</summary>
    private static Finding? FindWrongOrder(Operation[] operations, LogPlaces places)
    {
        foreach (var process in operations.Where(each => each.Outcome == OperationOutcome.Ok).GroupBy(each => each.Process))
        {
            var (read, sent) = (new Dictionary<string, (long Offset, Operation By)>(StringComparer.Ordinal), new Dictionary<string, (long Offset, Operation By)>(StringComparer.Ordinal));
            foreach (var operation in process)
            {
                if (operation.Input.Function == LogFunction.Assign)
                    read.Clear();
                var isPoll = operation.Input.Function == LogFunction.Poll;
                foreach (var entry in operation.Output.Entries)
                {
                    ref var last = ref CollectionsMarshal.GetValueRefOrAddDefault(isPoll ? read : sent, entry.Key, out var isLater);
                    if (isLater && entry.Offset <= last.Offset)
                        return new Finding(isPoll ? "nonmonotonic-poll" : "nonmonotonic-send", [last.By, operation], $"{entry} came after offset {last.Offset}");
                    if (isLater && isPoll && places.Between(entry.Key, last.Offset, entry.Offset) is { } skipped)
                        return new Finding(
                            "poll-skip",
                            [skipped.By, last.By, operation],
                            $"{entry} came right after offset {last.Offset}, skipping {skipped.Entry}");
                    last = (entry.Offset, operation);
                }
            }
        }

        return null;
    }

    /// <summary>Finds an acknowledged message that was never polled, although a later one in the same log was.</summary>
    private static Finding? FindLost(Operation[] operations, LogPlaces places)
    {
        var polled = operations.Where(IsAnsweredPoll).SelectMany(poll => poll.Output.Entries.Select(entry => (Entry: entry, By: poll))).ToArray();
        var seen = polled.Select(each => each.Entry).ToHashSet();
        foreach (var log in polled.GroupBy(each => each.Entry.Key, StringComparer.Ordinal))
        {
            var highest = log.MaxBy(each => each.Entry.Offset);
            if (places.UpTo(log.Key, highest.Entry.Offset).Where(each => !seen.Contains(each.Entry)).Select(each => ((LogEntry, Operation)?)each).FirstOrDefault() is (var lost, var by))
                return new Finding(
                    "lost-write", [by, highest.By], $"it read {highest.Entry}, but no poll ever returned {lost}, which was acknowledged");
        }

        return null;
    }

    /// <summary>Finds an acknowledged message that was never returned, although the history ends with an empty poll.</summary>
    private static Finding? FindUnseen(Operation[] operations, Operation[] unseen) =>
        unseen is [var send, ..] && operations[^1] is var last && IsAnsweredPoll(last) && last.Output.Entries.Count == 0 && last.Call > send.Return
            ? new Finding("unseen", [send, last], $"its final poll was empty, but no poll ever returned {send.Output.Entries[0]}, which was acknowledged")
            : null;

    private static bool IsAnsweredPoll(Operation operation) => operation is { Outcome: OperationOutcome.Ok, Input.Function: LogFunction.Poll };

    private static WitnessOperation Shown(Operation operation)
    {
        const int MostShown = 8;
        var (function, _, _) = operation.Input;
        var entries = string.Join(", ", operation.Output?.Entries.Take(MostShown) ?? []);
        var text = function switch
        {
            LogFunction.Send => $"send {operation.Input.Value} to \"{operation.Input.Key}\"{(operation.Outcome == OperationOutcome.Ok ? $" returned offset {operation.Output!.Entries[0].Offset}" : " without a reply")}",
            _ => $"poll returned {(entries.Length == 0 ? "nothing" : entries)}{(operation.Output?.Entries.Count > MostShown ? " ..." : "")}",
        };
        return WitnessOperation.From(operation, text);
    }

    private sealed record Finding(string Anomaly, IReadOnlyList<Operation> Witness, string Why);
}
