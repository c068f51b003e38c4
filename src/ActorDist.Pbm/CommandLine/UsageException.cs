namespace ActorDist.Pbm.CommandLine;

/// <summary>The command line is invalid. The message explains the correct usage.</summary>
internal sealed class UsageException(string message) : Exception(message);
