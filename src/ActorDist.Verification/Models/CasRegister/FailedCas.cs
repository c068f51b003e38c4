namespace ActorDist.Verification.Models.CasRegister;

/// <summary>How to interpret a failed CAS. Tools differ, and the choice can change the verdict, so the caller must specify it.</summary>
public enum FailedCas
{
    /// <summary>It was executed and saw another value than it expected (Porcupine's etcd histories).</summary>
    Observation,

    /// <summary>It failed for whatever reason and proves nothing (Jepsen's and Knossos' reading of <c>:fail</c>).</summary>
    NeverHappened,
}
