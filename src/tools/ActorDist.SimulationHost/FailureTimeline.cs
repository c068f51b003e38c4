using System.Text.RegularExpressions;
using ActorDist.Harness.Runs;
using ActorDist.NodeVerification.Soak;
using ActorDist.NodeVerification.Workloads;
using ActorDist.Verification.Judgements;

namespace ActorDist.SimulationHost;

/// <summary>Faults and client operations with their nodes and keys, in the seconds that nodes.log and the report use.</summary>
internal sealed partial class FailureTimeline(IReadOnlyList<SimulatedNode> nodes, IReadOnlyList<RunFault> faults, IReadOnlyList<WorkloadResult> results)
{
    public const string FileName = "timeline.log";

    private const int MostOperations = 12;
    private const int MostFaults = 8;
    private const int LineLength = 240;

    public IEnumerable<string> All => Merge(faults, results.SelectMany(each => each.Operations));

    /// <summary>The last operations of a counterexample, and the longest faults that began before its end.</summary>
    public IEnumerable<string> Around(Judgement? violation)
    {
        var witness = results.Where(each => each.Judgements.Any(judgement => violation?.Witness.SequenceEqual(judgement.Witness) is true)).SelectMany(each => each.Operations)
            .Where(operation => violation!.Witness.Any(each => each.Call == operation.Call)).TakeLast(MostOperations).ToList();
        // A scaling violation names a group instead of witness operations, so select that group's operations.
        if (violation is { Verdict: Verdict.Violated, Witness.Count: 0 })
        {
            var words = violation.Sentence.Split(' ', ',').ToHashSet(StringComparer.Ordinal);
            witness.AddRange(results.SelectMany(each => each.Operations).Where(each => each.Key is { Length: > 0 } && words.Contains(each.Key)).Take(MostOperations));
        }

        var end = witness.Max(each => each.Return) / 1e9 ?? double.MaxValue;
        return Merge(faults.Where(fault => fault.From <= end).OrderBy(fault => fault.From - fault.To).Take(MostFaults), witness)
            .Select(line => line.Length > LineLength ? $"{line[..LineLength]} ..." : line);
    }

    /// <summary>Replaces the nanosecond timestamps in a checker's message with seconds.</summary>
    public string InSeconds(string sentence)
    {
        var times = results.SelectMany(each => each.Operations).SelectMany(each => (long?[])[each.Call, each.Return]).ToHashSet();
        return LongNumber().Replace(sentence, number => long.Parse(number.Value, provider: null) is var time && times.Contains(time) ? $"{time / 1e9:0.000} s" : number.Value);
    }

    [GeneratedRegex(@"\b[0-9]{9,15}\b", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex LongNumber();

    private IEnumerable<string> Merge(IEnumerable<RunFault> some, IEnumerable<ClientOperation> operations) => some
        .Select(fault => (fault.From, To: (double?)fault.To, Text: $"FAULT {fault.What}"))
        .Concat(operations.Select(each => (From: each.Call / 1e9, To: each.Return / 1e9, Text: $"{Route(each)} {each.Summary}")))
        .OrderBy(line => line.From).Select(line => $"{line.From,8:0.000} to {line.To,7:0.000} s  {line.Text}");

    private string? Route(ClientOperation operation) => operation.Requests is [.., var last]
        ? $"{string.Join(',', operation.Requests.Select(each => nodes.FirstOrDefault(node => node.Spec.HttpPort == each.At.Port)?.Name))} {last.Method} {last.At.PathAndQuery}"
        : operation.Key;
}
