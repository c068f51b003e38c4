using ActorDist.Core.StateMachines;
using ActorDist.Core.StateMachines.Registers;
using Xunit;

namespace ActorDist.Core.Tests.StateMachines;

/// <summary>
/// A register in version 1 of every format. It holds "ab", one operation of a node's session, and one with an idempotency key.
/// </summary>
public sealed class FirstFormatTests
{
    private static readonly byte[] Stored = Convert.FromHexString(
        "01030001026162020700000000000000010102040100000088776655443322110900030401000000");

    [Fact]
    public void A_register_in_the_first_format_decodes_and_encodes_to_the_same_bytes()
    {
        var state = RegisterState.Decode(Stored);
        Assert.Equal((3, true, 2), (state.Version, state.Exists, state.Operations.Length));
        Assert.Equal("ab"u8, state.Content.Span);
        var anew = new RegisterState(state.Version, state.Forgotten, state.Exists, state.Content, state.Operations.ToArray());
        Assert.Equal(Stored, anew.Encode().ToArray());
    }

    [Fact]
    public void An_idempotency_key_in_the_first_format_is_still_recognized()
    {
        var named = new Command(new OpId(0x1122334455667788, 9), RegisterCommand.Append("b"u8))
        {
            Settled = KeyedRequest.Of("any"u8),
            IsRetry = true,
        };
        var evaluation = new StateEvaluation(RegisterState.Decode(Stored), new RegisterStateMachine());
        Assert.Equal(Evaluation.Duplicate, evaluation.Apply(named, since: null).Kind);
        Assert.False(evaluation.Changed);
    }
}
