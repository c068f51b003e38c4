namespace ActorDist.Verification.Models.Mutex;

/// <summary>The operations of a mutex. Their replies carry no data.</summary>
internal enum MutexInput
{
    /// <summary>Acquires the mutex. Succeeds only if it is free.</summary>
    Acquire,

    /// <summary>Releases the mutex. Succeeds only if it is held.</summary>
    Release,
}
