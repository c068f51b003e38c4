namespace ActorDist.Verification.Judgements;

/// <summary>A checker's verdict. When verdicts are combined, violated overrides unknown, which overrides held.</summary>
public enum Verdict
{
    /// <summary>This history shows no violation; that says nothing about other histories of the same system.</summary>
    Held = 0,

    /// <summary>The checker could not decide, or nothing was tested. This is not a pass.</summary>
    Unknown = 1,

    /// <summary>No execution that satisfies the property explains the replies.</summary>
    Violated = 2,
}
