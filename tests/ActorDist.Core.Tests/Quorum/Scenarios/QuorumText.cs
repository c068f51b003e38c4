using System.Text;
using ActorDist.Core.Clocks;
using ActorDist.Core.Consensus;
using ActorDist.Core.Quorum;
using ActorDist.Core.Quorum.Objects;
using static ActorDist.Core.Quorum.QuorumProtocol;

namespace ActorDist.Core.Tests.Quorum.Scenarios;

/// <summary>Writes messages and objects as the scenario files show them.</summary>
internal static class QuorumText
{
    public static string Of(QuorumEnvelope envelope) => $"{Name(envelope.From)} -> {Name(envelope.To)}  {Of(envelope.Message)}";

    public static string Of(VersionedObject? copy) =>
        copy is null ? "nothing" : $"{string.Join(" + ", copy.Siblings.Select(Of))} {Of(copy.Context.Clock)}";

    private static string Of(Message message) => message switch
    {
        Holding holding => $"Holding {Of(holding.Object)}",
        Mint mint => $"Mint {Encoding.UTF8.GetString(mint.Content.Value.Span)} after {Of(mint.Context.Clock)}",
        Minted minted => $"Minted {Of(minted.Object)}",
        Store { HintFor: { } primary } store => $"Store {Of(store.Object)} as a hint for {Name(primary)}",
        Store store => $"Store {Of(store.Object)}",
        HandOff handOff => $"HandOff {string.Join(", ", handOff.Objects.Select(each => Of(each.Object)))}",
        _ => message.GetType().Name,
    };

    private static string Of(Sibling sibling) =>
        $"{Encoding.UTF8.GetString(sibling.Content.Value.Span)}@{Name(sibling.Dot!.Value.Origin.Replica)}:{sibling.Dot.Value.Counter}";

    private static string Of(VectorClock clock) => clock.ToString(origin => Name(origin.Replica));

    private static string Name(ReplicaId id) => $"n{QuorumCluster.Number(id)}";
}
