using System.Globalization;
using static ActorDist.Cluster.Health.HealthStatus;

namespace ActorDist.Cluster.Health;

/// <summary>The thresholds for the measurements of one node.</summary>
internal static class NodeChecks
{
    public const string Disk = "disk";
    public const string ReplicaChange = "replica-change";
    public const string FreeSomeSpace = "Free some space or enlarge the volume.";

    private const long AmpleBytes = 10L << 30;
    private const double NoticeHours = 12;
    private static readonly TimeSpan RenewalNotice = TimeSpan.FromDays(30);

    /// <summary>Warns well before the storage reaches its reserve, which is at most a twentieth of the disk.</summary>
    public static HealthFinding FreeSpace(long free, long total, long keepFree) =>
        free < Math.Min(total / 10, Math.Max(AmpleBytes, 2 * keepFree))
            ? new(Disk, Warning, $"The disk is nearly full, with {free >> 20} of {total >> 20} MiB free.", FreeSomeSpace)
            : new(Disk, Ok, "There is enough free space.");

    /// <summary>A large disk that fills fast passes the threshold of <see cref="FreeSpace"/> only shortly before it is full.</summary>
    public static HealthFinding? Forecast(double? hoursLeft)
    {
        if (hoursLeft is not < NoticeHours)
            return null;
        var message = FormattableString.Invariant(
            $"The disk is filling up. At its present rate, writes are rejected in {hoursLeft:0.#} h.");
        return new(Disk, Warning, message, FreeSomeSpace);
    }

    public static HealthFinding SyncTime(TimeSpan slowest) => slowest >= TimeSpan.FromSeconds(1)
        ? new("disk-latency", Warning, $"The disk is slow: a write took {(long)slowest.TotalMilliseconds} ms.", "Check its other load.")
        : new("disk-latency", Ok, "Recent writes took less than 1 s.");

    /// <summary>A short-lived certificate is always near its end, so it gets a warning only in the last quarter of its life.</summary>
    public static HealthFinding Certificate(string name, DateTimeOffset notBefore, DateTimeOffset notAfter, DateTimeOffset now)
    {
        const string Remedy = "Renew it and replace its file on this node.";
        var (left, date) = (notAfter - now, notAfter.ToString("u", CultureInfo.InvariantCulture));
        var isDue = left < RenewalNotice && left < (notAfter - notBefore) / 4;
        return left <= TimeSpan.Zero ? new("certificates", Critical, $"{name} expired at {date}.", Remedy)
            : isDue ? new("certificates", Warning, $"{name} expires at {date}.", Remedy)
            : new("certificates", Ok, "No certificate is about to expire.");
    }

    /// <summary>Warns if a loss of disks that the cluster should survive leaves enough empty nodes to bootstrap another cluster.</summary>
    public static IEnumerable<HealthFinding> Bootstrap(string self, int initialReplicas, IReadOnlyList<string> replicas)
    {
        if (initialReplicas == 1 ? replicas.Except([self], StringComparer.Ordinal).Any() : 2 * initialReplicas < replicas.Count)
        {
            yield return new(
                "bootstrap",
                Warning,
                $"The cluster has outgrown actordist.node.replicas = {initialReplicas}. On an empty disk, this node could bootstrap a second cluster.",
                "Restart it with actordist.node.join-only = on.");
        }
    }

    public static HealthFinding Budget(string items, long used, long limit, string remedy) => used < 0.8 * limit
        ? WithinBudgets
        : new("budgets", used < limit ? Warning : Critical, $"{used} of {limit} {items} are in use.", remedy);

    /// <summary>Tombstones never cause a rejection, so they are at most a warning.</summary>
    public static HealthFinding CrdtTombstones(long count, long maxKeys) => count <= maxKeys
        ? WithinBudgets
        : new(
            "budgets",
            Warning,
            $"Deleted CRDTs have left {count} tombstones. They use memory and slow down CRDT replication.",
            "Reuse CRDTs instead of deleting them. To drop the tombstones, restore a backup into a new cluster.");

    public static HealthFinding Hints(long used, long limit) =>
        Budget("hints", used, limit, "Bring back the missing replicas, or raise actordist.quorum.max-hints.");

    public static HealthFinding WithinBudgets => new("budgets", Ok, "Usage is below 80% of each limit.");
}
