namespace ActorDist.Core.Tests.Broadcast;

/// <summary>A bug that is injected into a run. The final check must detect it.</summary>
public enum SimulatedFlaw
{
    None,
    DeliversTwice,
    DeliversNot,
    AnswersUnsynced,
    ForgetsTheLog,
    IgnoresCauses,
}
