namespace ActorDist.Core.Clocks;

/// <summary>The causal order of two histories.</summary>
public enum Causality
{
    /// <summary>The same events.</summary>
    Equal,

    /// <summary>This history happened before the other: its events are a strict subset.</summary>
    Before,

    /// <summary>This history happened after the other: its events are a strict superset.</summary>
    After,

    /// <summary>Each history has events that the other lacks.</summary>
    Concurrent,
}
