namespace ActorDist.Management.Commands;

/// <summary>
/// Thrown by a handler to reject a command, for example for an out-of-range value or an unknown name. The client gets the message as an
/// <see cref="ErroredCommandResponse"/>. The handler is not restarted, and no error is logged.
/// </summary>
internal sealed class CommandRefusedException(string message) : Exception(message);
