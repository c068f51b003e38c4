namespace ActorDist.Node.Configuration;

/// <summary>An invalid setting that prevents start-up. The operator sees only the one-line message.</summary>
internal sealed class SettingException(string message) : Exception(message);
