namespace ActorDist.Cluster.Engines;

/// <summary>An input queued for an engine turn.</summary>
internal interface IEngineInput<in TEngine>
{
    /// <summary>Processes the input within the turn.</summary>
    void Handle(TEngine engine, long now);
}
