using System.Net;
using Akka.Actor;

namespace ActorDist.Management.Membership;

/// <summary>Exposes this node's crash evidence to pbm, HTTP and peers. Safe to read from any thread.</summary>
internal sealed class EvidenceBoard : IExtension
{
    private IReadOnlyList<EvidenceRow> _rows = [];

    /// <summary>The current and recent crash investigations, newest last.</summary>
    public IReadOnlyList<EvidenceRow> Rows
    {
        get => Volatile.Read(ref _rows);
        internal set => Volatile.Write(ref _rows, value);
    }

    /// <summary>The endpoint on which this process answers crash probes, or null if they are disabled.</summary>
    public IPEndPoint? Hello { get; internal set; }

    /// <summary>The Akka UID, which distinguishes restarts at the same address.</summary>
    public long Uid { get; internal set; }

    /// <summary>The board of a node.</summary>
    public static EvidenceBoard Get(ActorSystem system) => system.WithExtension<EvidenceBoard, Provider>();

    /// <summary>Creates the extension for an actor system.</summary>
    public sealed class Provider : ExtensionIdProvider<EvidenceBoard>
    {
        /// <inheritdoc />
        public override EvidenceBoard CreateExtension(ExtendedActorSystem system) => new();
    }
}
