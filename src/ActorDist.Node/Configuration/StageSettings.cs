namespace ActorDist.Node.Configuration;

/// <summary>The settings of the guided tour.</summary>
/// <param name="Enabled">Whether the dashboard shows the stage panel, from which faults can be injected.</param>
/// <param name="Url">The tour's URL, or null.</param>
internal sealed record StageSettings(bool Enabled, Uri? Url);
