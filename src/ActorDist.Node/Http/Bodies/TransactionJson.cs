using System.Text.Json.Serialization;

namespace ActorDist.Node.Http;

/// <summary>The shapes of transactions and their answers.</summary>
public static class TransactionJson
{
    /// <summary>A transaction.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record TransactionBody(
        string? Name = null,
        string? Isolation = null,
        IReadOnlyList<ConditionBody>? Compare = null,
        IReadOnlyList<StepBody>? Success = null,
        IReadOnlyList<StepBody>? Failure = null,
        IReadOnlyList<ReadBody>? Read = null,
        long? ClockBoundMs = null,
        bool? CommitWait = null);

    /// <summary>A register as the client read it before it sends the transaction; version 0 where it did not exist.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ReadBody(string? Key = null, long? Version = null);

    /// <summary>A condition; what is absent is not compared.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ConditionBody(string? Key = null, long? Version = null, string? Value = null, bool? Exists = null)
    {
        /// <summary>How the value or version is compared: = (the default), !=, &lt;, &lt;=, &gt; or &gt;=.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Op { get; init; }
    }

    /// <summary>A step, by what it does to which register.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record StepBody(
        string? Get = null,
        string? Put = null,
        string? Increment = null,
        string? Append = null,
        string? Delete = null,
        string? Value = null,
        long? Delta = null);

    /// <summary>The answer.</summary>
    public sealed record TransactionAnswerBody(bool Succeeded, IReadOnlyList<ResponseBody> Responses, bool Repeated)
    {
        /// <summary>When it committed, in Unix milliseconds, where it was asked for.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public long? Timestamp { get; init; }
    }

    /// <summary>What a step found or made; the version is that after the transaction, 0 where the register does not exist then.</summary>
    public sealed record ResponseBody(string Key, bool Exists, string? Value, string? Base64, long Version);
}
