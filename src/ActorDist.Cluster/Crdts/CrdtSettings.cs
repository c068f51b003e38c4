using ActorDist.Cluster.Crdts.Operations;
using ActorDist.Faults.Hocon;
using Akka.Configuration;

namespace ActorDist.Cluster.Crdts;

/// <summary>The <c>actordist.crdts</c> settings.</summary>
/// <param name="Timeout">The timeout at levels majority and all.</param>
/// <param name="MaxState">The maximum size of a CRDT's state, or of one part of a set, in bytes.</param>
/// <param name="DeliveryFault">The fault to inject into operation-based CRDTs, or null.</param>
internal sealed record CrdtSettings(TimeSpan Timeout, int MaxState, DeliveryFault? DeliveryFault = null)
{
    /// <summary>
    /// A node that was offline for longer replaces its CRDTs with its peers' copies. Null means DistributedData's pruning marker lifetime.
    /// </summary>
    internal TimeSpan? MarksLast { get; init; }

    /// <summary>The limit of DistributedData keys for state-based CRDTs. Deleted ones do not count.</summary>
    public int MaxKeys { get; init; } = 100_000;

    /// <summary>The default settings.</summary>
    public static CrdtSettings Default { get; } = new(TimeSpan.FromSeconds(5), 128 * 1024);

    /// <summary>Reads the settings.</summary>
    /// <exception cref="ConfigurationException">A setting has an invalid value.</exception>
    public static CrdtSettings From(Config root)
    {
        const string MaxStateName = "actordist.crdts.max-state";
        var (timeout, size) = (root.Time("actordist.crdts.timeout"), root.Size(MaxStateName));
        if (timeout < TimeSpan.FromMilliseconds(100) || timeout > TimeSpan.FromMinutes(1))
            throw new ConfigurationException($"actordist.crdts.timeout must be from 100ms to 60s; it is {timeout.TotalMilliseconds} ms.");
        var keys = root.Whole("actordist.crdts.max-keys");
        if (keys is < 1 or > 1_000_000)
            throw new ConfigurationException($"actordist.crdts.max-keys must be from 1 to 1000000; it is {keys}.");
        // Limit the state size, because a gossip message carries up to max-delta-elements states and must fit in one frame.
        var largest = root.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size")
            / root.Whole("akka.cluster.distributed-data.max-delta-elements");
        return size >= 1024 && size <= largest
            ? new CrdtSettings(timeout, (int)size, FaultOf(root)) { MaxKeys = keys }
            : throw new ConfigurationException(
                $"{MaxStateName} must be from 1024 to {largest} bytes, since akka.cluster.distributed-data.max-delta-elements of them share a frame; it is {size}.");
    }

    private static DeliveryFault? FaultOf(Config root)
    {
        const string Setting = "actordist.crdts.faulty-delivery";
        try
        {
            var fault = DeliveryFault.Parse(root.GetString(Setting));
            return fault is null || root.Switch("actordist.faults.enabled")
                ? fault
                : throw new ConfigurationException($"{Setting} gives wrong answers on purpose and needs actordist.faults.enabled = on.");
        }
        catch (FormatException e)
        {
            throw new ConfigurationException($"{Setting} {e.Message}.", e);
        }
    }
}
