using ActorDist.Lab.AppChecks;

namespace ActorDist.Lab.Traffic;

/// <summary>The totals of the traffic to an application. Each request counts once, by the last answer that it got.</summary>
/// <param name="Succeeded">Every step got a 2xx status, and the last had the expected text.</param>
/// <param name="Failed">A step got another status, or no answer.</param>
/// <param name="Wrong">The last step got a 2xx status without the expected text.</param>
internal sealed record AppAnswers(int Succeeded, int Failed, int Wrong)
{
    /// <summary>The methods and paths of a request's steps.</summary>
    public IReadOnlyList<string> Routes { get; init; } = [];

    /// <summary>The expected text with its placeholders, or null if answers are not checked.</summary>
    public string? Expect { get; init; }

    /// <summary>What the check requires, or null if the requests are plain routes.</summary>
    public string? Claim { get; init; }

    /// <summary>The first violation that the check found, in one or two sentences. It holds no queries or bodies.</summary>
    public string? Finding { get; init; }

    /// <summary>The calls and faults that led to it. They hold no queries or bodies either.</summary>
    public IReadOnlyList<StoryStep> Story { get; init; } = [];

    /// <summary>Requests that were never sent, because too many were open.</summary>
    public int Skipped { get; init; }

    /// <summary>Calls that were sent again after a server error or no answer. They do not count as failed.</summary>
    public int Retries { get; init; }

    /// <summary>Writes that had succeeded, and that the final reads lacked.</summary>
    public int Lost { get; init; }

    /// <summary>Writes that a read showed more than once.</summary>
    public int Repeated { get; init; }

    /// <summary>Why not every acknowledged write is known to have survived. Null if all were read again, or if no route writes.</summary>
    public string? Unverified { get; init; }

    public AppAnswer? LastSuccess { get; init; }

    public AppAnswer? LastFailure { get; init; }

    public AppAnswer? LastWrong { get; init; }

    /// <summary>Each running node's latest answer to the watched path.</summary>
    public IReadOnlyList<AppAnswer> Watched { get; init; } = [];

    /// <summary>A 2xx status alone does not show that an answer is right.</summary>
    internal bool HasVerdict => Claim is not null || Expect is not null;

    private string Progress => Claim is null ? $"{Succeeded} answers contained {Expect}" : $"{Succeeded} writes were acknowledged";

    public TrafficAudit ToAudit()
    {
        var none = new TrafficAudit("unknown", "", Succeeded, HasVerdict ? Succeeded + Wrong : 0, Lost, Repeated, 0, 0);
        if (Finding is not null)
            return none with { Verdict = "violated", Sentence = Finding };

        var expected = Expect ?? "their write";
        if (Wrong > 0)
            return none with { Verdict = "violated", Sentence = $"{Wrong} of {none.Checked} answers did not contain {expected}." };
        if (Gap() is { } gap)
            return none with { Sentence = gap };

        var sentence = Claim is null ? $"All {Progress}." : $"{Progress}, and read again through every node. {Claim}";
        return none with { Verdict = "held", Sentence = sentence };
    }

    private string? Gap()
    {
        if (!HasVerdict)
            return "The answers were counted, but not checked.";
        if (Succeeded == 0)
            return "No request has succeeded, so no answer was checked.";
        if (Failed > 0)
            return $"{Progress}, but {Failed} requests failed.";
        if (Skipped > 0)
            return $"{Progress}, but {Skipped} requests were skipped. Lower the rate.";
        return Unverified is null ? null : $"{Progress}, but {Unverified}";
    }
}

/// <summary>One step of a violation. <c>Who</c> is a node's name, <c>fault</c> or <c>repair</c>.</summary>
internal sealed record StoryStep(DateTimeOffset At, string Who, string Text);
