namespace ActorDist.Pbm;

/// <summary>The exit codes of <c>pbm</c>, as listed in its help.</summary>
internal static class ExitCode
{
    public const int Ok = 0;
    public const int CommandError = 1;
    public const int Usage = 2;
    public const int CannotConnect = 3;
    public const int TimedOut = 4;

    // With --outcomes, these replace CommandError.
    public const int Absent = 5;
    public const int Refused = 6;
    public const int Unknown = 7;

    /// <summary>Returns the exit code for a failed command.</summary>
    /// <param name="fault">The failure category that the node reported.</param>
    /// <param name="tellsApart">Whether --outcomes is set. Otherwise every failure exits with 1.</param>
    public static int Of(string? fault, bool tellsApart) => (tellsApart, fault) switch
    {
        (true, "absent") => Absent,
        (true, "refused") => Refused,
        (true, "unknown") => Unknown,
        _ => CommandError,
    };
}
