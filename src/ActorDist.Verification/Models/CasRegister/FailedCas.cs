namespace ActorDist.Verification.Models.CasRegister;

/// <summary>How to interpret a failed CAS. Tools differ, and the choice can change the verdict, so the caller must specify it.</summary>
internal enum FailedCas
{
    /// <summary>The operation ran and found an unexpected value (as in Porcupine's etcd histories).</summary>
    Observation,

    /// <summary>The operation had no effect and says nothing about the value (the meaning of <c>:fail</c> in Jepsen and Knossos).</summary>
    NeverHappened,

    /// <summary>
    /// An <see cref="Observation"/> if its error is <c>precondition-failed</c> or <c>key-does-not-exist</c>, as Maelstrom names them.
    /// Otherwise <see cref="NeverHappened"/>.
    /// </summary>
    ByError,
}
