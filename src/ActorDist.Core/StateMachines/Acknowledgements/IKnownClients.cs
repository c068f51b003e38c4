namespace ActorDist.Core.StateMachines.Acknowledgements;

/// <summary>The reports that a proposer has seen. It may forget any of them, which only keeps records for longer.</summary>
internal interface IKnownClients
{
    /// <summary>The node's key clock, in microseconds. A wrong value can cause retries, but never a wrong result.</summary>
    long Now { get; }

    ClientProgress? Find(ulong client);

    /// <summary>Remembers a report, and returns the newest one of its client.</summary>
    ClientProgress Learn(in ClientProgress progress);
}
