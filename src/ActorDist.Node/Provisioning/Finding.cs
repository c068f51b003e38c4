namespace ActorDist.Node.Provisioning;

/// <summary>The result of one check.</summary>
/// <param name="Verdict">The severity.</param>
/// <param name="About">The subject, such as address, ports or disk.</param>
/// <param name="Text">The observation, with a remedy if it is a problem.</param>
internal sealed record Finding(Verdict Verdict, string About, string Text)
{
    public static Finding Good(string about, string text) => new(Verdict.Ok, about, text);

    /// <summary>A possible problem that the operator should review.</summary>
    public static Finding Doubt(string about, string text) => new(Verdict.Warning, about, text);

    /// <summary>The node cannot start or cannot work.</summary>
    public static Finding Wrong(string about, string text) => new(Verdict.Fault, about, text);
}

/// <summary>The severity of a finding.</summary>
internal enum Verdict
{
    Ok,

    Warning,

    Fault,
}
