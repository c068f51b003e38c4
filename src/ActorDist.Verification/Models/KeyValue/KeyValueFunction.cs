namespace ActorDist.Verification.Models.KeyValue;

/// <summary>The operations of a key of a key-value store.</summary>
internal enum KeyValueFunction
{
    /// <summary>Read the value.</summary>
    Get,

    /// <summary>Replace the value.</summary>
    Put,

    /// <summary>Append to the value.</summary>
    Append,
}
