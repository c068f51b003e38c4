using ActorDist.Cluster.Registers.Replication;
using ActorDist.Core.StateMachines.Acknowledgements;

namespace ActorDist.Mutants.Registers;

/// <summary>Broken: the proposer assumes that every call was acknowledged long ago, so a register's next write drops its record.</summary>
internal sealed class AssumedAcknowledgements(IKnownClients own) : IKnownClients
{
    public long Now => own.Now;

    public static EngineOptions In(EngineOptions engine) => engine with
    {
        Adjust = replica => engine.Adjust(replica) with { Clients = new AssumedAcknowledgements(engine.Clients) },
    };

    /// <summary>The report names no real client, so the register keeps nothing that would reject a retry.</summary>
    public ClientProgress? Find(ulong client) => new ClientProgress(Client: 0, At: 1, LowestOpen: own.Now);

    public ClientProgress Learn(in ClientProgress progress) => own.Learn(progress);
}
