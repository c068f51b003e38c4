using Akka.Persistence;

namespace ActorDist.Testbed.Simulation.Persistence;

/// <summary>An event as queries see it. The row's payload is a <see cref="StoredPayload"/>.</summary>
internal sealed record StoredEvent(string Plugin, SimulatedJournal.Table Table, IPersistentRepresentation Row, string[] Tags)
{
    public bool IsDeleted => Row.SequenceNr <= Table.DeletedTo;
}
