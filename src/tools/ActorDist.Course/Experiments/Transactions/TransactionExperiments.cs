using ActorDist.Course.Experiments.Transactions.Orders;
using ActorDist.NodeVerification.Workloads.Transactions;

namespace ActorDist.Course.Experiments.Transactions;

/// <summary>The experiments about transactions.</summary>
internal static class TransactionExperiments
{
    public static IReadOnlyList<IExperiment> All { get; } =
    [
        .. Anomalies.All,
        new CommitWait(),
        new TransactionOrders(new TransactionRules()),
        new WorkloadUnderFaults(
            "bank",
            "While nodes are paused and killed, bank transfers preserve the total and each applies once.",
            "Both balances change in one transaction, which commits only if both registers vote for it. A transfer is therefore applied "
            + "whole or not at all.",
            place => new BankClients(place)),
        new WorkloadUnderFaults(
            "txn-lists",
            "List-append transactions stay strict serializable while nodes are paused and killed.",
            "A transaction commits only if the lists that it read are unchanged, and a majority stores that decision before the "
            + "client gets it.",
            place => new ListTransactions(place)),
        new WorkloadUnderFaults(
            "txn-registers",
            "Read-write register transactions stay strict serializable while nodes are paused and killed.",
            "A transaction commits only if the registers that it read are unchanged, and a majority stores that decision before the "
            + "client gets it.",
            place => new RegisterTransactions(place)),
        new WorkloadUnderFaults(
            "duty",
            "No write skew: one of two people must stay on call, and although each updates only their own register, they never both leave.",
            "A serializable transaction also checks the registers that it only read. If both people try to leave, one of them finds "
            + "a change.",
            place => new DutyClients(place)),
    ];
}
