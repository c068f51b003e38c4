namespace ActorDist.Verification.Models.VersionedRegister;

/// <summary>The reply of a versioned register. Fields that the client did not receive are null and are not checked.</summary>
/// <param name="Status">Success, or the reason for rejection.</param>
/// <param name="Value">The value that a get returned.</param>
/// <param name="Number">The sum after an increment, or the length in bytes after an append.</param>
/// <param name="Version">The version after the operation, even for a rejection or an absent register.</param>
internal readonly record struct RegisterReply(RegisterStatus Status, string? Value = null, long? Number = null, long? Version = null);
