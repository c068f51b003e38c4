using System.Reflection;
using Akka.Cluster;

namespace ActorDist.Cluster.AkkaBindings;

/// <summary>Reads which member cannot reach which. Akka gossips that, but its public API shows only the subjects.</summary>
internal static class GossipReachability
{
    private static readonly PropertyInfo ReadView = AkkaInternals.Member<PropertyInfo>(typeof(Akka.Cluster.Cluster), "ReadView");
    private static readonly PropertyInfo Table = AkkaInternals.Member<PropertyInfo>(ReadView.PropertyType, "Reachability");
    private static readonly PropertyInfo Records = AkkaInternals.Property<IEnumerable<object>>(Table.PropertyType, "Records");
    private static readonly Type Record = Type.GetType("Akka.Cluster.Reachability+Record, Akka.Cluster", throwOnError: true)!;
    private static readonly PropertyInfo Observer = AkkaInternals.Property<UniqueAddress>(Record, "Observer");
    private static readonly PropertyInfo Subject = AkkaInternals.Property<UniqueAddress>(Record, "Subject");
    private static readonly PropertyInfo Status = AkkaInternals.Property<Enum>(Record, "Status");
    private static readonly object Reachable = StatusNamed("Reachable");
    private static readonly object Terminated = StatusNamed("Terminated");

    public static IEnumerable<(UniqueAddress Observer, UniqueAddress Subject, bool IsQuarantined)> Of(Akka.Cluster.Cluster cluster) =>
        from entry in (IEnumerable<object>)Records.GetValue(Table.GetValue(ReadView.GetValue(cluster)))!
        let status = Status.GetValue(entry)
        where !Reachable.Equals(status)
        select ((UniqueAddress)Observer.GetValue(entry)!, (UniqueAddress)Subject.GetValue(entry)!, Terminated.Equals(status));

    private static object StatusNamed(string name) =>
        Enum.TryParse(Status.PropertyType, name, ignoreCase: false, out var status)
            ? status
            : throw new MissingMemberException(Status.PropertyType.FullName, name);
}
