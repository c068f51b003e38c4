namespace ActorDist.Harness.Nemeses;

/// <summary>A node behaved unsafely under a fault, whether or not clients noticed.</summary>
internal sealed class UnsafeNodeException(string message) : Exception(message);
