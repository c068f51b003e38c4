using ActorDist.NodeVerification.Workloads.Crdts;
using ActorDist.NodeVerification.Workloads.Groups;
using ActorDist.NodeVerification.Workloads.Scripted;
using ActorDist.NodeVerification.Workloads.Streams;
using ActorDist.NodeVerification.Workloads.Transactions;

namespace ActorDist.NodeVerification.Workloads;

/// <summary>The catalogue of soak workloads.</summary>
internal static class SoakWorkloads
{
    /// <summary>The workload factories by name. Names contain only letters and hyphens.</summary>
    public static IReadOnlyDictionary<string, Func<WorkloadPlace, ISoakWorkload>> All { get; } =
        new SortedDictionary<string, Func<WorkloadPlace, ISoakWorkload>>(StringComparer.Ordinal)
        {
            ["registers"] = place => new RegisterClients(place, place.RegisterClients),
            ["register-queries"] = place => new ScriptedClients(
                place, clients: 3, RegisterScript.RunAsync, IdempotencyScript.RunAsync, script => new TransactionScript(script).RunAsync()),
            ["keyed-registers"] = place => new KeyedRegisterClients(place),
            ["client"] = place => new LibraryRegisterClients(place),
            ["quorum-objects"] = place => new QuorumObjectClients(place),
            ["quorum-set"] = place => new QuorumSetClients(place),
            ["quorum-sessions"] = place => new QuorumSessionClients(place),
            ["quorum-siblings"] = place => new QuorumSiblingClients(place),
            ["recipes"] = place => new ScriptedClients(place, clients: 2, RecipeScripts.All),
            ["long-locks"] = place => new ScriptedClients(place, clients: 1, LeaseScript.RunAsync),
            ["lock"] = place => new LockClients(place),
            ["semaphore"] = place => new PermitClients(place, "semaphore"),
            ["rwlock"] = place => new PermitClients(place, "rwlock"),
            ["election"] = place => new PermitClients(place, "election"),
            ["work-queue"] = place => new WorkQueueClients(place),
            ["barrier"] = place => new BarrierClients(place),
            ["partition"] = place => new PartitionClients(place),
            ["pncounter"] = place => new CounterClients(place, "pncounter"),
            ["op-counter"] = place => new CounterClients(place, "op-counter"),
            ["aw-set"] = place => new SetClients(place, "aw-set"),
            ["op-set"] = place => new SetClients(place, "op-set"),
            ["akka-crdts"] = place => new CrdtClients(place, CrdtDefinitions.Akka),
            ["state-crdts"] = place => new CrdtClients(place, CrdtDefinitions.StateBased),
            ["op-crdts"] = place => new CrdtClients(place, CrdtDefinitions.OperationBased),
            ["single-writer"] = place => new ScriptedClients(place, clients: 2, SingleWriterScripts.All),
            ["txn-lists"] = place => new ListTransactions(place),
            ["txn-registers"] = place => new RegisterTransactions(place),
            ["bank"] = place => new BankClients(place),
            ["duty"] = place => new DutyClients(place),
            ["requests"] = place => new RequestClients(place),
            ["groups"] = place => new GroupClients(place),
            ["group-lifecycle"] = place => new ScriptedClients(place, clients: 1, script => new GroupLifecycle(place, script).RunAsync())
            {
                History = place.History(GroupLifecycle.Clients),
            },
            ["streams"] = place => new StreamClients(place),
        };

    /// <summary>Their names, in order.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Keys];

    public static List<(string Name, ISoakWorkload Clients)> Create(IEnumerable<string> names, WorkloadPlace place) =>
        [.. names.Select(name => (name, All[name](place with { Name = name })))];
}
