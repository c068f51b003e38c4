using ActorDist.Lab.Maelstrom.Nodes;
using ActorDist.Lab.Maelstrom.Workloads;
using ActorDist.Lab.Runs;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Lab.Maelstrom;

/// <summary>What came of a test.</summary>
/// <param name="Workload">What was asked.</param>
/// <param name="Events">What clients asked and were told.</param>
/// <param name="Judgements">A judgement a property.</param>
/// <param name="Answered">Who was answered.</param>
/// <param name="Journal">What went over the network.</param>
internal sealed record NodeTestResult(
    Workload Workload, IReadOnlyList<HistoryEvent> Events, IReadOnlyDictionary<string, Judgement> Judgements, IReadOnlyList<Availability> Answered, MessageJournal Journal)
{
    /// <summary>That nodes keep the protocol.</summary>
    public const string Protocol = "protocol";

    /// <summary>That nodes start, and go on until they are killed.</summary>
    public const string Running = "running";

    /// <summary>That every kind of operation was done once.</summary>
    public const string Answering = "answering";

    /// <summary>That every node returned all acknowledged data at the end.</summary>
    public const string FinalReads = "final-reads";

    /// <summary>That enough operations were done.</summary>
    public const string Availability = "availability";

    /// <summary>The worst judgement: violated, then unknown, then held. Of two unknown ones that which tells what to do.</summary>
    public Judgement Worst => Judgements.Values.Reverse().MaxBy(each => each.Verdict)!;
}
