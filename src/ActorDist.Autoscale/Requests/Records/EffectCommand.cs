namespace ActorDist.Autoscale.Requests.Records;

/// <summary>Encodes the commands of kind <c>request</c>: one format byte, one operation byte, then the effect to record.</summary>
internal static class EffectCommand
{
    internal const byte Format = 1;

    /// <summary>The length of the header that precedes the effect.</summary>
    internal const int HeadBytes = 2;

    /// <summary>Encodes a command that reads the stored effect.</summary>
    public static byte[] Get() => [Format, (byte)EffectOperation.Get];

    /// <summary>Encodes a command that stores an effect if the register is empty.</summary>
    public static byte[] Record(ScalingEffect effect) =>
        [Format, (byte)EffectOperation.Record, .. EffectEncoding.Encode(effect)];
}
