using ActorDist.Verification.Histories;
using ActorDist.Verification.Models.CasRegister;

namespace ActorDist.Course.Experiments.Stores;

/// <summary>A store of registers of numbers.</summary>
internal interface IRegisterStore
{
    /// <summary>Executes an operation through a node.</summary>
    /// <returns>The outcome, and the reply if there was one.</returns>
    Task<(OperationOutcome Outcome, CasRegisterOutput Output)> DoAsync(string node, string key, CasRegisterInput input);
}
