namespace ActorDist.Verification.Models.VersionedRegister;

/// <summary>The operations of a versioned register.</summary>
internal enum RegisterFunction
{
    /// <summary>Read the value.</summary>
    Get,

    /// <summary>Replace the value.</summary>
    Put,

    /// <summary>Replace the value if it equals an expected one.</summary>
    CompareAndSwap,

    /// <summary>Add to the value, a decimal 64-bit integer; an absent register counts as 0.</summary>
    Increment,

    /// <summary>Append to the value; an absent register counts as empty.</summary>
    Append,

    /// <summary>Remove the value without resetting the version.</summary>
    Delete,
}
