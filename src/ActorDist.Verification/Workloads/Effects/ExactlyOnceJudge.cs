using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;

namespace ActorDist.Verification.Workloads.Effects;

/// <summary>
/// Checks that each acknowledged request took effect exactly once, each unknown one at most once, and nothing else took effect.
/// </summary>
public sealed class ExactlyOnceJudge
{
    private const string Property = "exactly-once";

    /// <summary>Checks effects against requests.</summary>
    public Judgement Judge(IReadOnlyList<EffectRequest> requests, IReadOnlyList<Effect> effects)
    {
        ArgumentNullException.ThrowIfNull(requests);
        ArgumentNullException.ThrowIfNull(effects);
        var size = new HistorySize(
            requests.Count(request => request.Outcome != OperationOutcome.Failed),
            requests.Count(request => request.Outcome == OperationOutcome.Unknown));
        var byId = new Dictionary<string, EffectRequest>(StringComparer.Ordinal);
        foreach (var request in requests)
        {
            if (!byId.TryAdd(request.Id, request))
            {
                return Judgement.Undecided(
                    Property, UnknownReason.NotJudgeable, $"Undecided: request {request.Id} appears twice in the history.", size);
            }
        }

        var done = effects.ToLookup(effect => effect.Id, StringComparer.Ordinal);
        foreach (var effect in done.OrderBy(each => each.First().Time))
        {
            if (!byId.TryGetValue(effect.Key, out var request))
                return Violated("unexpected", $"Request {effect.Key} took effect although no client sent it", null, effect, size);
            if (effect.Count() > 1)
                return Violated("duplicate", $"Request {effect.Key} of process {request.Process} took effect {effect.Count()} times", request, effect, size);
            if (request.Outcome == OperationOutcome.Failed)
            {
                return Violated(
                    "failed-but-done", $"Process {request.Process} got an impossible reply: request {effect.Key} failed, but it took effect",
                    request, effect, size);
            }
        }

        var lost = requests.FirstOrDefault(request => request.Outcome == OperationOutcome.Ok && !done.Contains(request.Id));
        if (lost is not null)
        {
            return Violated(
                "lost", $"Process {lost.Process} got an impossible reply: request {lost.Id} was acknowledged, but it never took effect",
                lost, [], size);
        }

        return size.Operations == size.UnknownOperations
            ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no request was acknowledged.", size)
            : Judgement.Held(Property, $"Each of {size.Operations - size.UnknownOperations} acknowledged requests took effect once.", size);
    }

    private static Judgement Violated(
        string anomaly, string sentence, EffectRequest? request, IEnumerable<Effect> effects, HistorySize size)
    {
        var process = request?.Process ?? -1;
        IEnumerable<WitnessOperation> asked = request is null ? [] : [new(process, request.Called, null, $"request {request.Id} ended {request.Outcome}")];
        return Judgement.Violated(
            Property,
            anomaly,
            sentence + ".",
            [.. asked, .. effects.Select(effect => new WitnessOperation(process, effect.Time, effect.Time, $"{effect.Id}: {effect.What}"))],
            size);
    }
}

/// <summary>A request as its client saw it. Retries with the same ID count as one request.</summary>
/// <param name="Id">The request ID.</param>
/// <param name="Process">The client.</param>
/// <param name="Called">When it was first sent, in nanoseconds.</param>
/// <param name="Outcome">The final outcome.</param>
public sealed record EffectRequest(string Id, int Process, long Called, OperationOutcome Outcome);

/// <summary>A side effect, recorded by an independent observer.</summary>
/// <param name="Id">The identifier of the request that it came from.</param>
/// <param name="Time">When, in nanoseconds.</param>
/// <param name="What">What was done.</param>
public sealed record Effect(string Id, long Time, string What);
