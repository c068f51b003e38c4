using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;
using static ActorDist.Verification.Models.EventValues;

namespace ActorDist.Verification.Models.CasRegister;

/// <summary>Converts Jepsen's <c>read</c>, <c>write</c> value and <c>cas</c> [expected value] events.</summary>
/// <param name="failedCas">How to interpret a failed CAS.</param>
/// <param name="nilRead">How to interpret a read of nil.</param>
internal sealed class CasRegisterCodec(FailedCas failedCas, NilRead nilRead) : IOperationCodec<CasRegisterInput, CasRegisterOutput>
{
    /// <summary>The error of a CAS that found another value.</summary>
    public const string MismatchError = "precondition-failed";

    private const string AbsentError = "key-does-not-exist";

    /// <inheritdoc/>
    public CasRegisterInput ReadInput(HistoryEvent invocation)
    {
        ArgumentNullException.ThrowIfNull(invocation);
        return invocation.Function switch
        {
            "read" => CasRegisterInput.Read(),
            "write" => CasRegisterInput.Write(Integer(invocation.Value)),
            "cas" when invocation.Value is JsonArray { Count: 2 } pair => CasRegisterInput.Cas(Integer(pair[0]), Integer(pair[1])),
            "cas" => throw new FormatException("cas needs [expected value]"),
            _ => throw new FormatException($"unknown function '{invocation.Function}'. Expected read, write or cas"),
        };
    }

    /// <inheritdoc/>
    public OperationOutcome ReadOutput(HistoryEvent completion, in CasRegisterInput input, out CasRegisterOutput output)
    {
        ArgumentNullException.ThrowIfNull(completion);
        output = CasRegisterOutput.Done;
        if (completion.Type == EventType.Fail)
        {
            if (input.Function != CasRegisterFunction.Cas || !HasCompared(completion))
                return OperationOutcome.Failed;
            output = CasRegisterOutput.Mismatch;
        }
        else if (input.Function == CasRegisterFunction.Read)
        {
            if (completion.Value is null && nilRead == NilRead.NotRecorded)
                return OperationOutcome.Failed;
            output = CasRegisterOutput.Found(completion.Value is null ? null : Integer(completion.Value));
        }

        return OperationOutcome.Ok;
    }

    /// <inheritdoc/>
    public (string Function, JsonNode? Value) WriteInput(in CasRegisterInput input) => input.Function switch
    {
        CasRegisterFunction.Write => ("write", JsonValue.Create(input.Value)),
        CasRegisterFunction.Cas => ("cas", new JsonArray(JsonValue.Create(input.Expected), JsonValue.Create(input.Value))),
        _ => ("read", null),
    };

    /// <inheritdoc/>
    public (EventType Type, JsonNode? Value) WriteOutput(in CasRegisterInput input, in CasRegisterOutput output) =>
        input.Function == CasRegisterFunction.Read
            ? (EventType.Ok, output.Value is null ? null : JsonValue.Create(output.Value))
            : (output.Succeeded ? EventType.Ok : EventType.Fail, WriteInput(input).Value);

    private bool HasCompared(HistoryEvent failure)
    {
        if (failedCas != FailedCas.ByError)
            return failedCas == FailedCas.Observation;

        // The name may be followed by a text, after a colon or as the next item of a list.
        var error = failure.Error is JsonArray { Count: > 0 } parts ? parts[0] : failure.Error;
        return $"{error}".Split(':')[0] is MismatchError or AbsentError;
    }
}
