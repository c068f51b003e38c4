namespace ActorDist.Cluster.Crdts.Operations;

/// <summary>A test fault that drops or duplicates remote operations after deduplication.</summary>
/// <param name="Times">How many times an affected operation is delivered: 0 or 2.</param>
/// <param name="Every">One operation in this many is affected.</param>
internal sealed record DeliveryFault(int Times, int Every)
{
    /// <summary>By default, one operation in this many is affected.</summary>
    private const int UsualEvery = 5;

    /// <summary>Parses <c>off</c>, <c>twice</c> or <c>never</c>.</summary>
    /// <exception cref="FormatException">The text has another value.</exception>
    public static DeliveryFault? Parse(string text) => text switch
    {
        "off" => null,
        "twice" => new DeliveryFault(2, UsualEvery),
        "never" => new DeliveryFault(0, UsualEvery),
        _ => throw new FormatException($"must be off, twice or never; it is '{text}'"),
    };
}
