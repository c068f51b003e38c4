namespace ActorDist.Harness.Runs;

/// <summary>A message between nodes, clients and services.</summary>
/// <param name="Sent">Nanoseconds since the run's start.</param>
/// <param name="Received">The arrival time, or null if it was lost.</param>
/// <param name="Source">The sender.</param>
/// <param name="Destination">The receiver.</param>
/// <param name="Type">The message type.</param>
/// <param name="Number">The msg_id, if present.</param>
/// <param name="InReplyTo">The in_reply_to, if present.</param>
internal sealed record RunMessage(long Sent, long? Received, string Source, string Destination, string Type, long? Number, long? InReplyTo);
