using System.Text.Json.Serialization;

namespace ActorDist.Lab.Traffic;

/// <summary>A traffic run, as the terminal and the dashboard show it.</summary>
/// <param name="State">running, ending while the last requests are open, auditing, and ended.</param>
/// <param name="StartedAt">When it began.</param>
/// <param name="Rate">The chosen number of requests per second.</param>
/// <param name="Audit">The audit so far. It is final once the run has ended.</param>
/// <param name="Samples">One for each of the last seconds.</param>
/// <param name="Requests">The open requests, the last ones that were retried or slow, and a few others.</param>
internal sealed record TrafficStatus(
    string State,
    DateTimeOffset StartedAt,
    int Rate,
    TrafficAudit Audit,
    IReadOnlyList<TrafficSample> Samples,
    IReadOnlyList<TrafficRequest> Requests)
{
    /// <summary>The totals of the traffic to an application. Null for ActorDist nodes.</summary>
    public AppAnswers? Answers { get; init; }
}

/// <summary>
/// The second that ends at <c>At</c>. A latency runs from a request's first attempt to its acknowledgement. <c>Queued</c> counts those of
/// the waiting requests that the generator has not sent yet.
/// </summary>
internal sealed record TrafficSample(
    DateTimeOffset At, int Sent, int Acknowledged, int Waiting, int Retries, double? MedianMs, double? MaxMs, int Skipped = 0,
    int Queued = 0)
{
    /// <summary>The requests to an application that ended without a 2xx status.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Failed { get; init; }

    /// <summary>Those whose answer lacked the expected text.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Wrong { get; init; }
}

/// <summary>The auditor's result.</summary>
/// <param name="Verdict">held, violated or unknown.</param>
/// <param name="Sentence">The reason for the verdict.</param>
/// <param name="Acknowledged">Requests that a node acknowledged.</param>
/// <param name="Checked">Those whose group was read afterwards.</param>
/// <param name="Lost">Requests after which their group had changed too little.</param>
/// <param name="Repeated">Requests after which their group had changed too much.</param>
/// <param name="Added">Servers that the acknowledged requests added.</param>
/// <param name="Removed">Servers that they removed.</param>
internal sealed record TrafficAudit(
    string Verdict, string Sentence, int Acknowledged, int Checked, int Lost, int Repeated, int Added, int Removed);

/// <summary>A request with its last attempts. <c>Owner</c> is the node that acknowledged it.</summary>
internal sealed record TrafficRequest(
    string Id,
    string Group,
    int Change,
    DateTimeOffset SentAt,
    DateTimeOffset? AnsweredAt,
    string? Owner,
    IReadOnlyList<TrafficAttempt> Attempts,
    bool BypassedOwner = false);

/// <summary>One submission through the node <c>Via</c>. Its outcome is executed, failed, unknown or refused.</summary>
internal sealed record TrafficAttempt(DateTimeOffset At, string Via, string Outcome, string? Error);
