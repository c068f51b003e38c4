using ActorDist.Cluster.Commands;
using Akka.Actor;

namespace ActorDist.Management.Commands;

/// <summary>The local messages between a listener and the <see cref="CommandHost"/> and its sessions.</summary>
internal static class CommandHostProtocol
{
    /// <summary>Asks the host for a session; answered by <see cref="Connected"/>.</summary>
    /// <param name="Client">The remote endpoint; it becomes the session's actor name, URL-encoded.</param>
    /// <param name="Sink">Where the session's responses go.</param>
    public sealed record Connect(string Client, ICommandSink Sink);

    /// <summary>A session is open.</summary>
    /// <param name="Session">Takes <see cref="Run"/>, <see cref="Cancel"/> and <see cref="Disconnect"/>.</param>
    /// <param name="Palettes">What this host serves.</param>
    public sealed record Connected(IActorRef Session, IReadOnlyList<CommandPalette> Palettes);

    /// <summary>Runs a command line. A session runs one command at a time; a second is refused while the first runs.</summary>
    /// <param name="Id">The client's number for it, repeated in every response.</param>
    /// <param name="Words">The words of the line, palette first.</param>
    public sealed record Run(long Id, IReadOnlyList<string> Words)
    {
        internal bool IsForTerminal { get; init; }

        /// <inheritdoc cref="Command.OfferedKey"/>
        internal string? OfferedKey { get; init; }
    }

    /// <summary>Cancels a command, which then sends an empty final response. Ignored if the command has already ended.</summary>
    public sealed record Cancel(long Id);

    /// <summary>The client is gone: ends the session and whatever it runs.</summary>
    public sealed class Disconnect
    {
        private Disconnect()
        {
        }

        /// <summary>The only instance.</summary>
        public static Disconnect Instance { get; } = new();
    }
}
