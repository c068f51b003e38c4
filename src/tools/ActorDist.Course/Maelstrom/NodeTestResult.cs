using ActorDist.Course.Maelstrom.Nodes;
using ActorDist.Course.Maelstrom.Workloads;
using ActorDist.Harness.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Course.Maelstrom;

/// <summary>The result of a node test.</summary>
/// <param name="Workload">The workload that ran.</param>
/// <param name="Events">The client history.</param>
/// <param name="Judgements">One result per property.</param>
/// <param name="Answered">Availability by node and phase.</param>
/// <param name="Journal">The network traffic.</param>
internal sealed record NodeTestResult(
    Workload Workload, IReadOnlyList<HistoryEvent> Events, IReadOnlyDictionary<string, Judgement> Judgements, IReadOnlyList<Availability> Answered, MessageJournal Journal)
{
    /// <summary>Property: nodes follow the protocol.</summary>
    public const string Protocol = "protocol";

    /// <summary>Property: nodes start, and run until they are killed.</summary>
    public const string Running = "running";

    /// <summary>Property: every kind of operation succeeded at least once.</summary>
    public const string Answering = "answering";

    /// <summary>Property: every node returned all acknowledged data at the end.</summary>
    public const string FinalReads = "final-reads";

    /// <summary>Property: the required fraction of operations succeeded.</summary>
    public const string Availability = "availability";

    /// <summary>The worst result: violated, then unknown, then held. Ties go to the later result, which carries the advice.</summary>
    public Judgement Worst => Judgements.Values.Reverse().MaxBy(each => each.Verdict)!;
}
