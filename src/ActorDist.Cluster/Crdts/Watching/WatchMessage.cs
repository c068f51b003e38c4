using Akka.Actor;

namespace ActorDist.Cluster.Crdts.Watching;

/// <summary>A message of a <see cref="ResumableWatch"/>.</summary>
internal abstract record WatchMessage : INoSerializationVerificationNeeded
{
    internal sealed record Shown(CrdtView View, WatchId Id) : WatchMessage;

    /// <summary>A warning that the next values may be older than the client's.</summary>
    /// <param name="Name">The CRDT.</param>
    /// <param name="Error">The warning with its cause.</param>
    /// <param name="HasMajority">Whether the next values include every update that a majority has.</param>
    internal sealed record Behind(CrdtName Name, string Error, bool HasMajority) : WatchMessage;

    /// <summary>The last message of a watch.</summary>
    internal sealed record Deleted(CrdtName Name) : WatchMessage;
}
