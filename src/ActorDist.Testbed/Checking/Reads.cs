using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Models.Counter;
using ActorDist.Verification.Models.KeyValue;
using ActorDist.Verification.Models.Queue;
using ActorDist.Verification.Models.ValueSet;
using ActorDist.Verification.Transactions;

namespace ActorDist.Testbed.Checking;

/// <summary>Tells reads from blind writes, whose replies cannot reveal lost data.</summary>
internal static class Reads
{
    /// <summary>Whether an operation got a reply that depends on the state. In a user-defined model any reply may.</summary>
    public static bool ShowsState<TInput, TOutput>(Operation<TInput, TOutput> operation) =>
        operation.Outcome == OperationOutcome.Ok && operation.Input switch
        {
            CasRegisterInput input => input.Function != CasRegisterFunction.Write,
            KeyValueInput input => input.Function == KeyValueFunction.Get,
            SetInput input => input.Function == SetFunction.Read,
            QueueInput input => input.Function == QueueFunction.Dequeue,
            CounterInput => operation.Output is not null,
            Transaction steps => steps.Any(step => step.Function == MicroFunction.Read),
            _ => true,
        };
}
