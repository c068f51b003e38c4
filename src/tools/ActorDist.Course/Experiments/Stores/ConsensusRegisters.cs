using System.Globalization;
using ActorDist.Harness.Nemeses;
using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;
using ActorDist.Verification.Models.VersionedRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>The linearizable registers, the consistent side of CAP.</summary>
/// <param name="cluster">The cluster.</param>
internal sealed class ConsensusRegisters(ExperimentCluster cluster) : IRegisterStore
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <inheritdoc/>
    public async Task<(OperationOutcome Outcome, CasRegisterOutput Output)> DoAsync(string node, string key, CasRegisterInput input)
    {
        var command = input.Function switch
        {
            CasRegisterFunction.Write => RegisterCommand.Put(Text(input.Value)),
            CasRegisterFunction.Cas => RegisterCommand.CompareAndSwap(Text(input.Expected), Text(input.Value)),
            _ => RegisterCommand.Get(),
        };
        var (outcome, reply) = await cluster.Client(node).Within(Patience).RegisterAsync(key, command, CancellationToken.None);
        return (outcome, input.Function switch
        {
            CasRegisterFunction.Read => CasRegisterOutput.Found(reply.Value is null ? null : long.Parse(reply.Value, CultureInfo.InvariantCulture)),
            CasRegisterFunction.Cas when reply.Status != RegisterStatus.Ok => CasRegisterOutput.Mismatch,
            _ => CasRegisterOutput.Done,
        });
    }

    private static string Text(long? value) => value!.Value.ToString(CultureInfo.InvariantCulture);
}
