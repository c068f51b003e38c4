namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>How the answer of a pbm command shows a replay. Below a row, pbm prints a note for <c>isRepeat</c>.</summary>
internal static class RepeatText
{
    /// <summary>The text in a terminal's table.</summary>
    public const string Cell = "repeat, not applied again";

    /// <summary>The value of <c>isRepeat</c>.</summary>
    public static bool? Flag(bool isRepeat) => isRepeat ? true : null;
}
