using System.Text.Json.Serialization;

namespace ActorDist.Node.Http.Bodies;

/// <summary>The JSON bodies of the transaction routes.</summary>
internal static class TransactionJson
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

    /// <summary>The version of a register that the client read before the transaction, or 0 if it did not exist.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ReadBody(string? Key = null, long? Version = null);

    /// <summary>A condition on a register. Omitted fields are not compared.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record ConditionBody(string? Key = null, long? Version = null, string? Value = null, bool? Exists = null)
    {
        /// <summary>How the value or version is compared: = (the default), !=, &lt;, &lt;=, &gt; or &gt;=.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Op { get; init; }
    }

    /// <summary>One step. The field named after the operation holds the register's name.</summary>
    [JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
    public sealed record StepBody(
        string? Get = null,
        string? Put = null,
        string? Increment = null,
        string? Append = null,
        string? Delete = null,
        string? Value = null,
        long? Delta = null);

    /// <summary>The result of a transaction.</summary>
    public sealed record TransactionAnswerBody(bool Succeeded, IReadOnlyList<ResponseBody> Responses, bool Repeated)
    {
        /// <summary>The commit timestamp in Unix milliseconds, if requested.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public long? Timestamp { get; init; }
    }

    /// <summary>The result of a step. The version is the register's after the transaction, or 0 if it no longer exists.</summary>
    public sealed record ResponseBody(string Key, bool Exists, string? Value, string? Base64, long Version);
}
