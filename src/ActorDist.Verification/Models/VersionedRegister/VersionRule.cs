namespace ActorDist.Verification.Models.VersionedRegister;

/// <summary>How the versions of a register rise.</summary>
internal enum VersionRule
{
    /// <summary>
    /// Every change raises the version by exactly one, from 0 for a register never written, so that every lost or doubled change
    /// between two observed versions is found. For histories during which no deleted register is collected.
    /// </summary>
    Consecutive,

    /// <summary>
    /// Versions are consecutive while the register has a value. While it is absent, the version may jump, as it does when a tombstone is
    /// collected.
    /// </summary>
    ConsecutiveWhilePresent,
}
