using System.Text.Json.Nodes;

namespace ActorDist.Verification.Histories;

/// <summary>Converts between history events and a model's requests and replies.</summary>
/// <typeparam name="TInput">The model's requests.</typeparam>
/// <typeparam name="TOutput">The model's replies.</typeparam>
internal interface IOperationCodec<TInput, TOutput>
{
    /// <summary>Parses the request of an invocation.</summary>
    /// <exception cref="FormatException">The event is invalid for this model.</exception>
    TInput ReadInput(HistoryEvent invocation);

    /// <summary>
    /// Parses an ok or fail completion. Returns <see cref="OperationOutcome.Ok"/> if the reply constrains the state, even for a fail event.
    /// Returns <see cref="OperationOutcome.Failed"/> if the operation can be ignored.
    /// </summary>
    /// <exception cref="FormatException">The event is invalid for this model.</exception>
    OperationOutcome ReadOutput(HistoryEvent completion, in TInput input, out TOutput output);

    /// <summary>Converts a request to an event's function and value.</summary>
    (string Function, JsonNode? Value) WriteInput(in TInput input);

    /// <summary>Converts a reply to an event's type and value. The type is fail for rejections that Jepsen records that way.</summary>
    (EventType Type, JsonNode? Value) WriteOutput(in TInput input, in TOutput output);
}
