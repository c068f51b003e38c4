namespace ActorDist.Autoscale.Requests.Records;

internal enum EffectOperation : byte
{
    Get,
    Record,

    /// <summary>
    /// Returns the effect like a read, but runs as the first phase of a write. The proposer keeps the promise, so recording the effect
    /// later takes only the second phase, and the lookup adds no message.
    /// </summary>
    Prepare = 3,
}
