using ActorDist.Core.StateMachines;
using ActorDist.Core.Transactions;

namespace ActorDist.Core.Consensus;

/// <summary>Validates requests before they are processed.</summary>
internal static class RequestCheck
{
    /// <summary>Why a request is refused, or null.</summary>
    /// <param name="request">The request.</param>
    /// <param name="machines">The state machines of this node.</param>
    /// <param name="machine">The state machine of the request's register.</param>
    /// <param name="isRead">Whether the request's command can never change the register.</param>
    public static string? Refusal(RegisterRequest request, StateMachineSet machines, out IStateMachine? machine, out bool isRead)
    {
        isRead = false;
        if (!machines.TryGet(request.Key.Kind, out machine))
            return $"no state machine serves kind '{request.Key.Kind}'; there are: {string.Join(", ", machines.Kinds)}";
        isRead = request.Purpose == RequestPurpose.Inspect;
        if (request.Purpose is not (RequestPurpose.Command or RequestPurpose.StaleRead))
            return null;
        if (request.Command is not { } command)
            return "the request holds no command";
        try
        {
            if (TransactionStep.Is(command.Body.Span))
                _ = TransactionStep.Decode(command.Body);
            else
                isRead = machine.IsRead(command.Body.Span);
        }
        catch (FormatException e)
        {
            return e.Message;
        }

        if (isRead)
            return null;
        if (request.Purpose == RequestPurpose.StaleRead)
            return "a stale read cannot change a register";

        // Without an ID, a second proposer could not tell that the command has been applied already.
        if (command.Id == OpId.None)
            return "a command that may change a register needs an operation ID";
        return null;
    }
}
