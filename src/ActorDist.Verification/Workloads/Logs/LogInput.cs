namespace ActorDist.Verification.Workloads.Logs;

/// <summary>A request to append-only logs, such as Kafka partitions. Only a send has a key and a value.</summary>
internal sealed record LogInput(LogFunction Function, string? Key = null, long? Value = null);

/// <summary>What a request does.</summary>
internal enum LogFunction
{
    /// <summary>Appends a message to a log.</summary>
    Send,

    /// <summary>Reads the next messages from all assigned logs.</summary>
    Poll,

    /// <summary>Changes the consumer's assigned logs or position.</summary>
    Assign,
}
