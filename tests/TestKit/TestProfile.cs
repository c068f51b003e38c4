namespace ActorDist.Testing;

/// <summary>The settings that clusters under test share, so that a busy machine does not remove a healthy node.</summary>
internal static class TestProfile
{
    /// <summary>Turns the split-brain resolver off. Valid as HOCON and as the value of <c>--set</c>.</summary>
    public const string NoResolver = "akka.cluster.downing-provider-class=\"\"";

    /// <summary>Settings for node processes, on top of the lab profile.</summary>
    public static IEnumerable<string> Settings(Downing downing)
    {
        yield return "akka.cluster.failure-detector.acceptable-heartbeat-pause=3s";
        if (downing != Downing.OnCrashOrTimeout)
        {
            yield return NoResolver;
            yield return "actordist.takeover.early-minority.enabled=off";
        }

        if (downing == Downing.Off)
            yield return "actordist.takeover.evidence=off";
    }
}

/// <summary>When a cluster under test removes a member.</summary>
internal enum Downing
{
    /// <summary>Never.</summary>
    Off,

    /// <summary>On evidence that its process has ended, which a lack of CPU time cannot produce. For tests that kill nodes.</summary>
    OnCrash,

    /// <summary>Also after missed heartbeats, as in production. Only for tests of that behaviour.</summary>
    OnCrashOrTimeout,
}
