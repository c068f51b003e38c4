namespace ActorDist.Cluster.Engines;

/// <summary>Inputs that arrived together and are handled in one turn, in their order.</summary>
/// <typeparam name="TEngine">The engine.</typeparam>
internal sealed class EngineInputs<TEngine>(IReadOnlyList<IEngineInput<TEngine>> inputs) : IEngineInput<TEngine>
{
    /// <inheritdoc/>
    public void Handle(TEngine engine, long now)
    {
        for (var i = 0; i < inputs.Count; i++)
            inputs[i].Handle(engine, now);
    }
}
