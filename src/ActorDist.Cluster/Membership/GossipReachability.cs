using System.Reflection;
using ActorDist.Cluster.Compatibility;
using Akka.Cluster;

namespace ActorDist.Cluster.Membership;

/// <summary>Reads which member cannot reach which. Akka gossips that, but its public API shows only the subjects.</summary>
internal static class GossipReachability
{
    private static readonly PropertyInfo ReadView = AkkaInternals.Member<PropertyInfo>(typeof(Akka.Cluster.Cluster), "ReadView");
    private static readonly PropertyInfo Table = AkkaInternals.Member<PropertyInfo>(ReadView.PropertyType, "Reachability");
    private static readonly PropertyInfo Records = AkkaInternals.Member<PropertyInfo>(Table.PropertyType, "Records");
    private static readonly Type Record = Type.GetType("Akka.Cluster.Reachability+Record, Akka.Cluster", throwOnError: true)!;
    private static readonly PropertyInfo Observer = AkkaInternals.Member<PropertyInfo>(Record, "Observer");
    private static readonly PropertyInfo Subject = AkkaInternals.Member<PropertyInfo>(Record, "Subject");
    private static readonly PropertyInfo Status = AkkaInternals.Member<PropertyInfo>(Record, "Status");

    public static IEnumerable<(UniqueAddress Observer, UniqueAddress Subject, bool IsQuarantined)> Of(Akka.Cluster.Cluster cluster) =>
        from entry in (IEnumerable<object>)Records.GetValue(Table.GetValue(ReadView.GetValue(cluster)))!
        let status = $"{Status.GetValue(entry)}"
        where status is not "Reachable"
        select ((UniqueAddress)Observer.GetValue(entry)!, (UniqueAddress)Subject.GetValue(entry)!, status is "Terminated");
}
