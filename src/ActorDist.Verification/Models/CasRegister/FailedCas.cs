namespace ActorDist.Verification.Models.CasRegister;

/// <summary>How to interpret a failed CAS. Tools differ, and the choice can change the verdict, so the caller must specify it.</summary>
public enum FailedCas
{
    /// <summary>The operation ran and found an unexpected value (as in Porcupine's etcd histories).</summary>
    Observation,

    /// <summary>The operation had no effect and says nothing about the value (the meaning of <c>:fail</c> in Jepsen and Knossos).</summary>
    NeverHappened,
}
