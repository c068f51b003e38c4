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

    /// <summary>Requests that were never sent, because too many were open.</summary>
    public int Skipped { get; init; }

    /// <summary>Writes that had succeeded, and that the final reads lacked.</summary>
    public int Lost { get; init; }

    /// <summary>Resent writes that the final reads showed more often than any write that was sent once.</summary>
    public int Repeated { get; init; }

    /// <summary>Why not every acknowledged write is known to have survived. Null if all were read again, or if no route writes.</summary>
    public string? Unverified { get; init; }

    public AppAnswer? LastSuccess { get; init; }

    public AppAnswer? LastFailure { get; init; }

    public AppAnswer? LastWrong { get; init; }

    /// <summary>Each running node's latest answer to the watched path.</summary>
    public IReadOnlyList<AppAnswer> Watched { get; init; } = [];

    /// <summary>Without an expected text there is no verdict, because a 2xx status does not show that an answer is right.</summary>
    public TrafficAudit ToAudit()
    {
        var none = new TrafficAudit("unknown", "", Succeeded, Expect is null ? 0 : Succeeded + Wrong, Lost, Repeated, 0, 0);
        if (Violation(none.Checked) is { } violation)
            return none with { Verdict = "violated", Sentence = violation };
        if (Gap() is { } gap)
            return none with { Sentence = gap };
        return none with { Verdict = "held", Sentence = $"All {Succeeded} answers contained {Expect}." };
    }

    private string? Violation(int answers)
    {
        if (Lost > 0)
            return $"{Lost} acknowledged writes are lost: a final read did not contain {Expect}.";
        if (Repeated > 0)
            return $"{Repeated} acknowledged writes are stored more than once.";
        return Wrong > 0 ? $"{Wrong} of {answers} answers did not contain {Expect}." : null;
    }

    private string? Gap()
    {
        if (Expect is null)
            return "The answers were counted, but not checked.";
        if (Succeeded == 0)
            return "No request has succeeded, so no answer was checked.";
        if (Failed > 0)
            return $"{Succeeded} answers contained {Expect}, but {Failed} requests failed.";
        if (Skipped > 0)
            return $"{Succeeded} answers contained {Expect}, but {Skipped} requests were skipped. Lower the rate.";
        return Unverified is null ? null : $"{Succeeded} answers contained {Expect}, but {Unverified}";
    }
}
