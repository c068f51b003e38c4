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

    public AppAnswer? LastSuccess { get; init; }

    public AppAnswer? LastFailure { get; init; }

    public AppAnswer? LastWrong { get; init; }

    /// <summary>Each running node's latest answer to the watched path.</summary>
    public IReadOnlyList<AppAnswer> Watched { get; init; } = [];

    /// <summary>Without an expected text there is no verdict, because a 2xx status does not show that an answer is right.</summary>
    public TrafficAudit ToAudit()
    {
        var none = new TrafficAudit("unknown", "", Succeeded, Expect is null ? 0 : Succeeded + Wrong, 0, 0, 0, 0);
        if (Wrong > 0)
            return none with { Verdict = "violated", Sentence = $"{Wrong} of {none.Checked} answers did not contain {Expect}." };
        if (Expect is null)
            return none with { Sentence = "The answers were counted, but not checked." };
        if (Succeeded == 0)
            return none with { Sentence = "No request has succeeded, so no answer was checked." };
        if (Failed > 0)
            return none with { Sentence = $"{Succeeded} answers contained {Expect}, but {Failed} requests failed." };
        return none with { Verdict = "held", Sentence = $"All {Succeeded} answers contained {Expect}." };
    }
}
