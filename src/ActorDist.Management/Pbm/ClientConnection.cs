using System.IO.Pipelines;

namespace ActorDist.Management.Pbm;

/// <summary>A pbm client's connection, from Kestrel or from a plain socket.</summary>
/// <param name="Client">The client's name in logs and actor paths.</param>
/// <param name="Input">The bytes from the client.</param>
/// <param name="Output">The bytes to the client.</param>
/// <param name="Abort">Closes the connection, with a reason.</param>
/// <param name="Closed">Cancelled if the connection is known to be closed.</param>
/// <param name="Stopping">Cancelled when the node stops.</param>
internal sealed record ClientConnection(
    string Client, PipeReader Input, PipeWriter Output, Action<string> Abort, CancellationToken Closed, CancellationToken Stopping);
