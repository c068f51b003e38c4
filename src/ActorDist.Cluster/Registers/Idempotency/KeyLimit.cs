namespace ActorDist.Cluster.Registers.Idempotency;

/// <summary>The number of idempotency records at which new keys are rejected.</summary>
/// <param name="Records">The number.</param>
/// <param name="IsSetting">Whether it comes from <c>max-keys</c>. Otherwise it comes from the free disk space.</param>
internal readonly record struct KeyLimit(long Records, bool IsSetting)
{
    /// <summary>The way to a higher limit, as the end of a sentence.</summary>
    public string Remedy => IsSetting ? "raise actordist.idempotency.max-keys" : "give the replicas more free disk space";

    /// <summary>The lower of the two limits, or null if neither applies.</summary>
    public static KeyLimit? Of(IdempotencySettings settings, long records, long? spareBytes)
    {
        KeyLimit? setting = settings.MaxKeyRecords > 0 ? new KeyLimit(settings.MaxKeyRecords, IsSetting: true) : null;
        if (spareBytes is not { } spare)
            return setting;
        var disk = new KeyLimit(KeyCapacity.Of(records, spare), IsSetting: false);
        return setting?.Records <= disk.Records ? setting : disk;
    }
}
