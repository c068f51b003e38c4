using ActorDist.Core.Consensus;
using Google.Protobuf;

namespace ActorDist.Cluster.Transactions;

/// <summary>The binary forms of requests and answers, as <c>transactions.proto</c> describes them.</summary>
internal static class TransactionAnswerEncoding
{
    public static byte[] Encode(TransactionRequest request)
    {
        var schema = new Schema.Request { Isolation = (int)request.Isolation };
        schema.Compare.AddRange(request.Compare.Select(Encode));
        schema.Success.AddRange(request.Success.Select(Encode));
        schema.Failure.AddRange(request.Failure.Select(Encode));
        return schema.ToByteArray();
    }

    public static byte[] Encode(TransactionAnswer answer)
    {
        var schema = new Schema.Answer { Succeeded = answer.Succeeded, Refusal = (int)answer.Refusal, Error = answer.Error ?? "" };
        if (answer.Memo is { } memo)
            schema.Memo = ByteString.CopyFrom(memo.Span);
        if (answer.Timestamp is { } timestamp)
            schema.Timestamp = timestamp;
        schema.RejectedRequests.AddRange(answer.RejectedRequests);
        schema.Responses.AddRange(answer.Responses.Select(response => new Schema.Response
        {
            Key = response.Key,
            Exists = response.Exists,
            Value = ByteString.CopyFrom(response.Value.Span),
            Version = response.Version,
        }));
        return schema.ToByteArray();
    }

    public static TransactionAnswer DecodeAnswer(ReadOnlyMemory<byte> encoded)
    {
        var schema = Schema.Answer.Parser.ParseFrom(encoded.Span);
        if (schema.Refusal != 0)
        {
            var rejection = TransactionAnswer.Failed(schema.Error, (TransactionRefusal)schema.Refusal);
            return rejection with { IsRepeated = true, RejectedRequests = schema.RejectedRequests };
        }

        return new TransactionAnswer(OutcomeKind.Done, schema.Succeeded, [.. schema.Responses.Select(response =>
            new TransactionResponse(response.Key, response.Exists, response.Value.Memory) { Version = response.Version })])
        {
            IsRepeated = true,
            Memo = schema.HasMemo ? schema.Memo.Memory : default(ReadOnlyMemory<byte>?),
            Timestamp = schema.HasTimestamp ? schema.Timestamp : null,
        };
    }

    private static Schema.Condition Encode(TransactionCondition condition)
    {
        var schema = new Schema.Condition { Key = condition.Key, Operator = (int)condition.Operator };
        if (condition.Version is { } version)
            schema.Version = version;
        if (condition.Value is { } value)
            schema.Value = ByteString.CopyFrom(value.Span);
        if (condition.Exists is { } exists)
            schema.Exists = exists;
        return schema;
    }

    private static Schema.Operation Encode(TransactionOperation operation) => new()
    {
        Kind = (int)operation.Kind,
        Key = operation.Key,
        Value = ByteString.CopyFrom(operation.Value.Span),
        Delta = operation.Delta,
    };
}
