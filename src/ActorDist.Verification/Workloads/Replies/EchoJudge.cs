using System.Text.Json;
using System.Text.Json.Nodes;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Judgements;
using Operation = ActorDist.Verification.Histories.Operation<string, string>;

namespace ActorDist.Verification.Workloads.Replies;

/// <summary>Checks that every reply echoes its request.</summary>
internal sealed class EchoJudge
{
    private const string Property = "echo";

    /// <summary>Checks a history.</summary>
    public Judgement Judge(IReadOnlyList<Operation> operations)
    {
        ArgumentNullException.ThrowIfNull(operations);
        var size = HistorySize.Of(operations);
        Operation[] answered = [.. operations.Where(each => each.Outcome == OperationOutcome.Ok)];
        foreach (var wrong in answered.Where(each => !string.Equals(each.Input, each.Output, StringComparison.Ordinal) && !IsWholeReply(each)))
        {
            return Judgement.Violated(
                Property,
                "other-reply",
                $"Process {wrong.Process} got an impossible reply: it sent {wrong.Input} and {wrong.Output} came back.",
                [WitnessOperation.From(wrong, $"{wrong.Input} returned {wrong.Output}")],
                size);
        }

        return answered.Length == 0
            ? Judgement.Undecided(Property, UnknownReason.NothingTested, "Undecided: no request was answered.", size)
            : Judgement.Held(Property, $"All {answered.Length} replies match their requests.", size);
    }

    /// <summary>Whether the result is a whole <c>echo_ok</c> body with the right value, which is how Maelstrom records it.</summary>
    private static bool IsWholeReply(Operation operation)
    {
        try
        {
            return JsonNode.Parse(operation.Output ?? "null") is JsonObject body && body["type"]?.ToString() is "echo_ok"
                && body.TryGetPropertyValue("echo", out var echo) && JsonNode.DeepEquals(echo, JsonNode.Parse(operation.Input));
        }
        catch (JsonException)
        {
            // Callers may pass plain text, which is compared as it is.
            return false;
        }
    }
}
