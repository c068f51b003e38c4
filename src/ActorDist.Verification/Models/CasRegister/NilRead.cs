namespace ActorDist.Verification.Models.CasRegister;

/// <summary>How to interpret a successful read of nil. Tools differ in this.</summary>
internal enum NilRead
{
    /// <summary>Nothing had been written yet (Porcupine's etcd histories).</summary>
    Observation,

    /// <summary>The value was not recorded: the read proves nothing (Knossos).</summary>
    NotRecorded,
}
