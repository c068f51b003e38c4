using System.Runtime.InteropServices;

namespace ActorDist.Verification.Models.FencedLock;

/// <summary>The state of a fenced lock.</summary>
/// <param name="IsHeld">Whether the lock is held.</param>
/// <param name="Token">The holder's token. Null if the lock is free or the acquire had an unknown outcome.</param>
/// <param name="Last">The highest token known to have been granted.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct FencedLockState(bool IsHeld, long? Token, long Last);
